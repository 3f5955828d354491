. /opt/orrery/lesson.sh
check 'The revisionHistoryLimit of web is 4' \
  saying 'It is \(.spec.revisionHistoryLimit). A patch needs the whole path, from spec, and a number has no quotes' \
  equals 4 deployment/web .spec.revisionHistoryLimit
