. /opt/orrery/application.sh
called() {
  local pod
  deployed || return
  for pod in $(pods_of "$app"); do
    kubectl logs "$pod" | grep -v lesson-check | grep -q 'HTTP/1.[01]" 200' && return
  done
  found "No pod of $app has sent you its page yet."
}
check 'A pod has answered your request' called
