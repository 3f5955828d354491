. /opt/orrery/policy.sh
only_port_80() {
  admits_only_frontends && rules_meet 'must(.ports; "has a policy with a rule without ports, which opens every port. Add them, and apply policy.yaml"),
    (.ports[]? | must((.port == 80 or .port == "http") and (.endPort // 80) == 80; "has a policy with a rule for the port \(.endPort // .port | shown). Allow only port 80"))'
}
check 'The rules admit no other pod, namespace or port' only_port_80
check 'frontend in shop times out on port 9090' blocked shop frontend 9090 'A rule allows that port'
guard 'frontend in shop reaches port 80' frontend_gets_in
guard 'The other clients time out' others_are_blocked
guard_the_rest
