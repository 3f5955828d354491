. /opt/orrery/jobs.sh
check 'Each run has 20 seconds' each_run activeDeadlineSeconds 20
check 'Each run has 1 retry' each_run backoffLimit 1
