. /opt/orrery/lesson.sh
restarted() {
  "$@" && return
  if [ ! -e /etc/kubernetes/manifests/kube-controller-manager.yaml ]; then
    found 'kube-controller-manager is stopped: its manifest is not in /etc/kubernetes/manifests.'
  elif ! prints . crictl ps -q --name kube-controller-manager; then found 'The manifest is back, and the node has not started kube-controller-manager yet.'
  else "$@"; fi
}
check 'Three pods are running again' \
  restarted saying 'The phases of the pods are: \([.items[].status.phase] | words). Controllers start once they have the leader lease' \
  equals 'Running Running Running' pods '.items[*].status.phase' -l app=nginx
