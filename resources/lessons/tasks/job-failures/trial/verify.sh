. /opt/orrery/jobs.sh
timed_out() {
  field job/trial .kind || found 'There is no Job `trial` yet' || return
  conforms job/trial 'must(.spec.activeDeadlineSeconds; "has no activeDeadlineSeconds. Delete it, and create it from the CronJob")' &&
    failed_for trial DeadlineExceeded
}
check 'trial has reached its deadline' timed_out
guard 'Each run has 20 seconds and 1 retry' limited
