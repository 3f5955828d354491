set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 3
if runs controlplane-2 || runs controlplane-3; then
  third_behind
  ./member.sh stop controlplane-2
fi
