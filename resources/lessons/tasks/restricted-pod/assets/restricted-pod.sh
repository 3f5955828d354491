. /opt/orrery/lesson.sh

# has CONDITIONS: they hold for each container of worker. `setting` also finds a field of the pod's securityContext.
has() {
  conforms deployment/worker 'pod.securityContext as $pod | pod.containers[].securityContext
    | def setting(f): if f == null then $pod | f else f end; '"$1" -n payments
}
not_root() {
  has 'must(setting(.runAsUser) == 10001; "has \(setting(.runAsUser) | if . then "runAsUser \(.)" else "no runAsUser" end) in the cluster. It must be 10001"),
    must(setting(.runAsNonRoot); "does not have `runAsNonRoot: true`. Add it below `runAsUser`")'
}
runs() {
  rolled_out deployment/worker 1 -n payments &&
    saying '\(if . == "" then "worker has no running container" else "The running container has the user ID \(.)" end)' \
      prints '^10001$' kubectl -n payments exec deployment/worker -- id -u
}
read_only() { has 'must(.readOnlyRootFilesystem; "does not have `readOnlyRootFilesystem: true` in its container. Add it to the `securityContext` of the container")'; }
