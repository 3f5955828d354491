. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
started() { bound guest controlplane && ready pod/guest; }
check 'Pod guest has reached controlplane' started
guard 'Pod guest can be bound' not_elsewhere guest controlplane
