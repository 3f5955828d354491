. /opt/orrery/assemble.sh
check 'Pod pinned is ready' ready pod/pinned
