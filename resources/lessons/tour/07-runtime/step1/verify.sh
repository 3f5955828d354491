. /opt/orrery/lesson.sh
check 'The container of pod web has restarted' \
  saying 'Its restart count is still 0' \
  prints '^[1-9]' field pod/web '.status.containerStatuses[0].restartCount'
