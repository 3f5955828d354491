. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'The theme is dark' equals dark configmap/settings .data.theme
guard 'The other change is kept' saying 'A colleague had set timeout to 60, and it is now \(.data.timeout | words)' \
  equals 60 configmap/settings .data.timeout
