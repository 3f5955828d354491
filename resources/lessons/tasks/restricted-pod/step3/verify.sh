. /opt/orrery/restricted-pod.sh
check 'Its root file system is read-only' read_only
check 'It runs as user 10001' runs
