. /opt/orrery/lesson.sh
pod=pod/kube-scheduler-controlplane
# Which component it is, is for the learner to find.
healthy() {
  ready $pod -n kube-system && prints /kube-scheduler: field $pod '.spec.containers[0].image' -n kube-system ||
    found 'A component of the control plane is not working'
}
# Tries each kubeconfig that the pod mounts, or that a flag names in a mounted directory.
uses_admin() {
  local file
  for file in $(field $pod '.spec.volumes[*].hostPath.path} {.spec.containers[0].command[*]' -n kube-system |
    grep -Eo '/[^ =]+' | sort -u); do
    [ -f "$file" ] && grep -q 'current-context' "$file" &&
      kubectl --kubeconfig "$file" auth can-i '*' '*' --request-timeout=2s && return 0
  done
  return 1
}
check 'Deployment storefront has 2 ready, up-to-date replicas' rolled_out deployment/storefront 2 -n shop
check 'The control plane is healthy' healthy
guard "No component has an administrator's credentials" \
  saying 'A component of the control plane can read the kubeconfig of an administrator' not uses_admin
