. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'The controller has no more moves' sizes '.["nginx:1.277"] == 2 and .["nginx:1.26"] == 2'
