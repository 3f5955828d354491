. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'The pods are back' has_pods 3
predicted 3 'Run kubectl get pods' \
  'It acts on the difference between desired and actual, and not on each event'
