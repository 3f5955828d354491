set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 4
new_web
remember pod/web .metadata.uid
sandbox > /opt/orrery/sandbox
