. /opt/orrery/sandbox.sh
check 'The memory requests of all pods are capped at 512Mi' capped
