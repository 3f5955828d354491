set -e
. /opt/orrery/lesson.sh
kubectl label node node02 disk=ssd
kubectl run idle --image=busybox --overrides='{"spec":{"nodeName":"node01"}}' --dry-run=client -o yaml -- sleep infinity |
  kubectl set resources --local -f - --requests=cpu=2 -o yaml | kubectl create -f -
eventually ready pod/idle
