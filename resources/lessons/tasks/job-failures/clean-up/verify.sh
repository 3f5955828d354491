. /opt/orrery/jobs.sh
check 'A run is deleted an hour after it ends' each_run ttlSecondsAfterFinished 3600
guard 'Each run has 20 seconds and 1 retry' limited
