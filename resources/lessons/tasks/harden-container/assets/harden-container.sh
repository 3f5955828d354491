. /opt/orrery/lesson.sh

inside=$(kubectl exec deployment/status -- sh -c 'cat /proc/self/status /proc/mounts; ps' 2>/dev/null)

# has CONDITIONS: they hold for the Deployment. `context` is the container's securityContext.
has() { conforms deployment/status 'def context: main.securityContext; '"$1"; }
# shows REGEX SENTENCE: the kernel says so in the container of a finished rollout.
shows() { rolled_out deployment/status 1 && { grep -Eq "$1" <<< "$inside" || found "$2"; }; }

off_the_node() {
  has 'must(pod.hostPID | not; "has `hostPID: true` in the cluster. Remove it from `status.yaml`, and apply the file"),
    must(context.privileged | not; "has `privileged: true` in the cluster. Remove it from `status.yaml`, and apply the file")' &&
    shows '^Uid:' 'status has no running container' &&
    { ! grep -q 'bin/kubelet\| kubelet' <<< "$inside" || found 'ps in the container still lists the kubelet'; }
}
no_capabilities() {
  has 'context.capabilities | must(any(.drop[]; ascii_upcase == "ALL"); "drops \(if .drop then "only \(.drop | shown)" else "no capabilities yet" end). Set `capabilities.drop` to `[ALL]`"),
    must(.add | length == 0; "adds the capabilities \(.add | shown), and needs none")' &&
    shows '^CapBnd:\s+0+$' 'The running container still has capabilities'
}
no_escalation() {
  has 'must(context.allowPrivilegeEscalation == false; "has \(context.allowPrivilegeEscalation | if . == null then "no `allowPrivilegeEscalation`" else "`allowPrivilegeEscalation: true`" end) in its container. Set it to `false`")' &&
    shows '^NoNewPrivs:\s+1' 'The running container can still gain privileges'
}
read_only() {
  has 'must(context.readOnlyRootFilesystem; "does not have `readOnlyRootFilesystem: true` in its container. Add it to the `securityContext`")' &&
    shows '^\S+ / \S+ ro' 'The running container can still write to its root file system'
}
not_root() {
  has '(context.runAsUser // pod.securityContext.runAsUser) as $user
    | must($user > 0; "has \(if $user then "runAsUser 0" else "no runAsUser" end), so its container would run as root. Set `runAsUser` to 10001")' &&
    shows '^Uid:\s+[1-9]' 'The running container has the user ID 0'
}
page_is_up() { rolled_out deployment/status 1 && prints 'all systems go' responds status 8080; }

same_application() {
  guard "It mounts none of the node's files" has 'pod.volumes[]? | must(.hostPath | not; "has the `hostPath` volume \(.name). Use an `emptyDir`")'
  guard 'The image and command are unchanged' \
    unchanged deployment/status '.spec.template.spec.containers[*].image} {.spec.template.spec.containers[*].command'
}
