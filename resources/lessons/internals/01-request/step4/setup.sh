set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 4
first_exists
remember pod/first .metadata.uid
