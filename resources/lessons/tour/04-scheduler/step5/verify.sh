. /opt/orrery/lesson.sh
restarted() {
  "$@" && return
  if [ ! -e /etc/kubernetes/manifests/kube-scheduler.yaml ]; then
    found 'kube-scheduler is stopped: its manifest is not in /etc/kubernetes/manifests.'
  elif ! prints . crictl ps -q --name kube-scheduler; then found 'The manifest is back, and the node has not started kube-scheduler yet.'
  else "$@"; fi
}
check 'Pod waiting is Ready' \
  restarted ready pod/waiting
