. /opt/orrery/lesson.sh
restarted() {
  "$@" && return
  if [ ! -e /etc/kubernetes/manifests/etcd.yaml ]; then
    found 'etcd is stopped: its manifest is not in /etc/kubernetes/manifests.'
  elif ! prints . crictl ps -q --name etcd; then found 'The manifest is back, and the node has not started etcd yet.'
  else "$@"; fi
}
check 'The API server is ready' \
  restarted kubectl get --raw /readyz --request-timeout=2s
check 'ConfigMap greeting survived' \
  restarted equals hello configmap/greeting .data.text
