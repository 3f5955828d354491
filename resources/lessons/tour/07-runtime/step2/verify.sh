. /opt/orrery/lesson.sh
not_ready() {
  prints NotReady kubectl get node node01 && return
  if ssh node01 systemctl is-active containerd; then found 'node01 is Ready, and containerd is running there.'
  else found 'containerd has stopped, and the cluster has not noticed yet. Choose Skip 1 minute.'; fi
}
check 'node01 is NotReady' not_ready
