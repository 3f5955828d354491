. /opt/orrery/restricted-pod.sh
check 'Its root file system is read-only' from_file worker.yaml read_only
check 'It runs as user 10001' runs
