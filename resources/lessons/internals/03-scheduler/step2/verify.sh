. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
started() { bound guest controlplane && ready pod/guest; }
check 'Pod guest has reached controlplane' started
predicted runs 'Read the status of the pod' \
  'Only the scheduler enforces NoSchedule, so a taint is no security boundary'
