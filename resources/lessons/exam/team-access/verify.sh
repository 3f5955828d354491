. /opt/orrery/lesson.sh
dev={{param.ns}}-dev prod={{param.ns}}-prod
# Turns rules into one line for each permission: VERB GROUP/RESOURCE NAME.
flat='.[] | "\(.verbs[]) \(.apiGroups[]?)/\(.resources[]?) \((.resourceNames // ["*"])[])"'
# rights NAMESPACE FLAGS: the permissions of an identity, apart from those that everyone has.
rights() {
  kubectl create --validate=false --request-timeout=3s -o json -f - "${@:2}" <<EOF |
{"apiVersion": "authorization.k8s.io/v1", "kind": "SelfSubjectRulesReview", "spec": {"namespace": "$1"}}
EOF
    jq -r ".status.resourceRules | $flat" | grep -Ev 'selfsubject|clustertrustbundles' | sort -u
}
rules() { kubectl get clusterrole "$1" -o json --request-timeout=3s | jq -r ".rules | $flat" | sort -u; }
same() { [ "$(sort -u <<< "$1")" = "$2" ]; }
can() { kubectl auth can-i --request-timeout=3s -n $prod --as "$@"; }

operator=$(printf '%s\n' {get,list,{{param.verb}}}' apps/'{deployments,{{param.workload.resource}}}' *')
group_is_bound() {
  local as='--as someone --as-group {{param.group}}' granted
  granted=$(rules workload-operator)
  [ -n "$granted" ] && same "$granted" "$(rights $dev $as)" && same "$granted" "$(rights $prod $as)" &&
    [ -z "$(rights default $as)" ]
}
publisher_is_narrow() {
  local as="--as system:serviceaccount:$dev:publisher"
  field serviceaccount/publisher .metadata.name -n $dev && [ -z "$(rights $dev $as)" ] &&
    same "$(printf '%s /configmaps release\n' get {{param.verb}})" "$(rights $prod $as)"
}
contractor_is_out() {
  can contractor list pods && not prints ' (\*|)/(secrets|\*) ' rights $prod --as contractor
}
view_is_extended() {
  local before added
  before=$(jq -r ".rules | $flat" /opt/orrery/view.json)
  added=$(printf '%s {{param.extra.group}}/{{param.extra.resource}} *\n' get list watch)
  field clusterrole/view .aggregationRule | grep -q aggregate-to-view && same "$before"$'\n'"$added" "$(rules view)"
}
others_keep_access() { can on-call get secrets && can on-call list services && can auditor list secrets -A; }

check 'workload-operator allows exactly what was asked' same "$operator" "$(rules workload-operator 2>/dev/null)"
check 'The group has it in the two namespaces, and nothing else' group_is_bound
check 'publisher can get and {{param.verb}} the ConfigMap release, and nothing else' publisher_is_narrow
check 'contractor can list pods, and cannot read Secrets' contractor_is_out
{{#hard}}
check 'view also allows reading {{param.extra.kind}}' view_is_extended
{{/hard}}
guard 'The other users keep their access' others_keep_access
