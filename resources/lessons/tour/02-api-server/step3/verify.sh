. /opt/orrery/lesson.sh
restarted() {
  "$@" && return
  if [ ! -e /etc/kubernetes/manifests/kube-apiserver.yaml ]; then
    found 'kube-apiserver is stopped: its manifest is not in /etc/kubernetes/manifests.'
  elif ! prints . crictl ps -q --name kube-apiserver; then found 'The manifest is back, and the node has not started kube-apiserver yet.'
  else "$@"; fi
}
check 'The API server lists pods again' \
  restarted kubectl get pods --request-timeout=2s
