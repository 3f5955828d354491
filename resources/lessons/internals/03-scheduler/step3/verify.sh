. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
refused() { bound big node01 && equals OutOfcpu pod/big .status.reason; }
check 'Pod big has reached node01' refused
predicted fails 'Read the status of the pod' \
  'The kubelet checks requests too, and a pod is bound only once'
