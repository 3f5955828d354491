. /opt/orrery/lesson.sh
check 'Job report has succeeded' \
  saying 'It has \(.status.active // 0) running and \(.status.failed // 0) failed pods' \
  equals 1 job/report .status.succeeded
