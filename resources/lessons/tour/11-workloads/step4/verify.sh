. /opt/orrery/lesson.sh
check 'CronJob tick has completed a Job' \
  saying 'No Job of it has finished yet. Choose Skip 1 minute' \
  prints . field cronjob/tick .status.lastSuccessfulTime
