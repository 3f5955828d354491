. /opt/orrery/jobs.sh
failed_at_once() { fails_for_65 && failed_for parse PodFailurePolicy; }
check 'A rule fails parse for code 65' fails_for_65
check 'The policy has failed parse' failed_at_once
guard 'Other failures get 2 retries' retried_twice
