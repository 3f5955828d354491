. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
# template DEPLOYMENT FILTER: the filter is true of the spec of its pods.
template() { satisfies "deployment/$1" ".spec.template.spec | $2" $ns; }
# inside DEPLOYMENT CONTAINER COMMAND...
inside() { kubectl exec $ns "$(pods_of "$1" $ns | head -1)" -c "$2" -- "${@:3}"; }
# effective DEPLOYMENT FILTER: it is ready, and the filter is true of what applies to each of its containers.
effective() {
  rolled_out "deployment/$1" 1 $ns &&
    template "$1" '.securityContext as $pod | all(.containers[]; $pod + .securityContext | '"$2)"
}
have_users() { prints '^1100$' inside prints writer id -u && prints '^1200$' inside prints reader id -u; }
share_files() {
  prints '^{{param.group}}$' inside prints reader stat -c %g /shared/proof && inside prints reader cat /shared/proof &&
    effective prints '.runAsGroup != {{param.group}}'
}
# Only root has effective capabilities here.
has_one_capability() {
  local -A bit=([CHOWN]=1 [NET_RAW]=2000)
  rolled_out deployment/agent 1 $ns && saying 'Its process has \(gsub("\\s+"; " ") | rtrimstr(" "))' \
    prints "^CapEff:[[:space:]]+0+${bit[{{param.need.capability}}]}\$" inside agent agent grep CapEff /proc/1/status
}
check 'writer and reader run as their own users' have_users
check 'They share files through group {{param.group}}' share_files
check 'Both use the default seccomp profile' \
  saying 'A container of prints has another profile or none, or its pod is not ready' effective prints '.seccompProfile.type == "RuntimeDefault"'
check 'agent runs with only the capability that it needs' has_one_capability
{{#hard}}
is_member() { prints '(^| )7000( |$)' inside prints reader id -G && effective prints .runAsNonRoot; }
cannot_escalate() {
  effective prints '.allowPrivilegeEscalation == false' && effective agent '.allowPrivilegeEscalation == false'
}
check 'reader is in group 7000, and root is refused' is_member
check 'No container allows privilege escalation' cannot_escalate
{{/hard}}
guard 'The commands are unchanged' unchanged deployments '.items[*].spec.template.spec.containers[*].command' $ns
