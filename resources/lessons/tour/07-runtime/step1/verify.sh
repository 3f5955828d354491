. /opt/orrery/lesson.sh
check 'The container of pod web has restarted' \
  saying 'Its restart count is still 0' \
  prints '^[1-9]' field pod/web '.status.containerStatuses[0].restartCount'
address=$(field pod/web .status.podIP 2>/dev/null)
check 'You named the address' answered "$address" \
  'Read the address above the container, in the sandbox of web'
