. /opt/orrery/restricted-pod.sh
check 'worker asks for user 10001, and refuses root' from_file worker.yaml not_root
check 'It runs as user 10001' runs
