. /opt/orrery/sandbox.sh
tried() {
  field deployment/extra .kind -n sandbox || found 'There is no Deployment `extra` in the namespace `sandbox` yet' || return
  conforms deployment/extra 'must(main.resources | .requests.memory // .limits.memory | not; "sets resources. Delete it, and use the command above"),
    must(any(.status.conditions[]?; .type == "ReplicaFailure"); "has not reported on its pod yet")' -n sandbox
}
check 'extra has tried to create a pod without a request' tried
guard 'The quota is in place' capped
