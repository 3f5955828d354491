. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
# template DEPLOYMENT FILTER: the filter is true of the spec of its pods.
template() { satisfies "deployment/$1" ".spec.template.spec | $2" $ns; }
# meets DEPLOYMENT: it is ready, and has none of the settings that broke the standard, or their near substitutes.
meets() {
  rolled_out "deployment/$1" 1 $ns && saying "The pod template of $1 breaks the standard" template "$1" '
    (.hostNetwork or .hostPID or .hostIPC | not) and all(.volumes[]?; .hostPath == null) and
    all((.containers + .initContainers)[]; all(.ports[]?; (.hostPort // 0) == 0) and (.securityContext |
      .privileged != true and all(.capabilities.add[]?; IN("AUDIT_WRITE", "CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID",
        "KILL", "MKNOD", "NET_BIND_SERVICE", "SETFCAP", "SETGID", "SETPCAP", "SETUID", "SYS_CHROOT"))))'
}
signup_is_moved() {
  meets signup && backs signup signup $ns &&
    prints nginx curl -fs -m 1 "http://$(field nodes '.items[0].status.addresses[0].address'):{{param.nodePort}}/"
}
others_meet() { meets planner && meets weather; }
are_listed() {
  [ "$(sed 's|.*/||' answers/violations.txt | sort | xargs)" = "$(printf '%s\n' signup {{param.names.bad}} | sort | xargs)" ] ||
    found "It names: $(xargs < answers/violations.txt | grep . || echo nothing)"
}
check 'violations.txt names the two Deployments' are_listed
check 'signup meets the standard, and answers on port {{param.nodePort}}' signup_is_moved
check 'The other Deployments meet it' others_meet
check 'The namespace enforces Baseline as of v1.35' satisfies namespace/{{param.ns}} '.metadata.labels |
  .["pod-security.kubernetes.io/enforce"] == "baseline" and .["pod-security.kubernetes.io/enforce-version"] == "v1.35"'
{{#hard}}
census_ran() {
  equals 1 job/census .status.succeeded -n {{param.ns}}-vault &&
    equals restricted namespace/{{param.ns}}-vault '.metadata.labels.pod-security\.kubernetes\.io/enforce' &&
    satisfies job/census '.spec.template.spec | .securityContext + .containers[0].securityContext |
      .runAsNonRoot and .allowPrivilegeEscalation == false and .seccompProfile != null' -n {{param.ns}}-vault
}
check 'census completed under the Restricted standard' census_ran
{{/hard}}
guard 'The containers and commands are unchanged' unchanged deployments \
  '.items[*].spec.template.spec.initContainers[*].command} {.items[*].spec.template.spec.containers[*].command' $ns
