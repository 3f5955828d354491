. /opt/orrery/lesson.sh
stopped() {
  not prints . crictl ps -q --name etcd && return
  if [ -e /etc/kubernetes/manifests/etcd.yaml ]; then
    found 'It is running, and its manifest is still in /etc/kubernetes/manifests.'
  else found 'It is still running. The node stops it a few seconds after its manifest has left the directory.'; fi
}
check 'etcd has stopped' stopped
