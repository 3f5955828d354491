set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 2
third_behind
rm -f read.txt
