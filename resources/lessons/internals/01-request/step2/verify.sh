. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'You sent the pod first' equals 200m pod/first '.spec.containers[0].resources.requests.cpu'
predicted created 'Run kubectl get pods' \
  'Mutating admission runs first, so the quota saw a pod with a request'
