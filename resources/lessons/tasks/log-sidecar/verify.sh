. /opt/orrery/lesson.sh
pod=$(pods_of legacy | head -1)
shares() {
  satisfies deployment/legacy '.spec.template.spec
    | def mounts($name): (.containers + .initContainers)[] | select(.name == $name).volumeMounts[]?.name;
    [.volumes[]? | select(.emptyDir or .ephemeral).name] as $volumes | [mounts("logs")] as $shared
    | any(mounts("busybox"); IN($volumes[]) and IN($shared[]))'
}
# The lines are random, so only the file can be their source. The newest may still be on its way.
streams() {
  local lines
  lines=$(kubectl exec "$pod" -c busybox -- tail -3 /var/log/app/app.log)
  [ "$(wc -l <<< "$lines")" = 3 ] && kubectl logs "$pod" -c logs --tail=50 | grep -F -- "$(sed -n 2p <<< "$lines")"
}
check 'The pod has a busybox container named logs' \
  saying 'Its containers: \([.spec.template.spec | (.containers + .initContainers)[]
    | "\(.name) (\(.image))"] | words)' \
  satisfies deployment/legacy \
  '.spec.template.spec | any((.containers + .initContainers)[]; .name == "logs" and (.image | test("busybox")))'
check 'Both containers mount a volume that ends with the pod' \
  saying 'busybox and logs have no emptyDir or ephemeral volume in common' shares
check 'legacy is updated and ready' rolled_out deployment/legacy 1
check 'Container logs streams the new lines of the file' \
  saying 'The log of a container named logs does not show the latest lines of /var/log/app/app.log' streams
guard "The application's command is unchanged" \
  unchanged deployment/legacy '.spec.template.spec.containers[?(@.name=="busybox")].command'
