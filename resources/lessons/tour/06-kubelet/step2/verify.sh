. /opt/orrery/lesson.sh
not_ready() {
  prints NotReady kubectl get node node01 && return
  if ssh node01 systemctl is-active kubelet; then found 'node01 is Ready, and kubelet is running there.'
  else found 'kubelet has stopped, and the cluster has not noticed yet. Choose Skip 1 minute.'; fi
}
check 'node01 is NotReady' not_ready
