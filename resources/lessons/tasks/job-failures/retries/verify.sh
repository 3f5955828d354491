. /opt/orrery/jobs.sh
changed() { parse 'must(pod.restartPolicy == "Never"; "has restartPolicy: \(pod.restartPolicy)")' && retried_twice; }
gave_up() { changed && failed_for parse BackoffLimitExceeded; }
check 'parse gets 2 retries, each in a new pod' changed
check 'It has used them up' gave_up
