. /opt/orrery/lesson.sh
restarted() {
  "$@" && return
  if [ ! -e /etc/kubernetes/manifests/cloud-controller-manager.yaml ]; then
    found 'cloud-controller-manager is stopped: its manifest is not in /etc/kubernetes/manifests.'
  elif ! prints . crictl ps -q --name cloud-controller-manager; then found 'The manifest is back, and the node has not started cloud-controller-manager yet.'
  else "$@"; fi
}
check 'Service second has an external IP' \
  restarted saying 'Its external IP is still pending' prints . field service/second '.status.loadBalancer.ingress[0].ip'
