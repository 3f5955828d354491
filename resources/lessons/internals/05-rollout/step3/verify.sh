. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'The controller has no more moves' sizes '.["nginx:1.277"] == 2 and .["nginx:1.26"] == 2'
predicted 2 'Read the column READY' \
  'Two must stay available, and no new pod becomes so. Nothing rolls back by itself'
