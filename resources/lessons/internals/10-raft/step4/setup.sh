set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 4
all_up controlplane
./member.sh stop controlplane-2
