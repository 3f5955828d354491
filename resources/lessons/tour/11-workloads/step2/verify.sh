. /opt/orrery/lesson.sh
check 'Both nodes run an agent' \
  saying '\(.status.numberReady) of \(.status.desiredNumberScheduled) pods are ready' \
  equals 2 daemonset/agent .status.numberReady
