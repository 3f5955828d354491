. /opt/orrery/policy.sh
closed() {
  local why='A rule of a policy allows that'
  blocked shop batch 80 "$why" && blocked default frontend 80 "$why" && return
  conforms networkpolicies 'must(.items != []; "has no NetworkPolicy yet. Complete policy.yaml, and apply it"),
    (.items[].spec | (.podSelector.matchLabels | must(. == null or .run == "api"; "has a policy for the pods with \(shown). Pod api has the label run: api")),
      must(.policyTypes | index("Ingress"); "has a policy with the policyTypes \(.policyTypes | shown). Incoming connections need Ingress"))' -n backend &&
    found "Other pods still reach api. $why"
}
check 'api is closed to other pods' closed
guard_the_rest
