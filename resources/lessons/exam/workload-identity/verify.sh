. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
account=system:serviceaccount:{{param.ns}}
inside() { kubectl exec $ns "$(pods_of stocktake $ns | head -1)" -- "$@"; }
claims() { jq -eR 'select(. != "") | split(".")[1] | gsub("-"; "+") | gsub("_"; "/") | @base64d | fromjson | '"$1"; }
# reviewed FILE FILTER: what the API server says of a token.
reviewed() {
  kubectl create -o json -f - <<< "{apiVersion: authentication.k8s.io/v1, kind: TokenReview, spec: {token: $(cat $1)}}" |
    jq -e ".status | $2"
}
own_identity() {
  equals stocktake deployment/stocktake .spec.template.spec.serviceAccountName $ns &&
    rolled_out deployment/stocktake 1 $ns && inside kubectl get {{param.resource}} -n catalog &&
    only_rights '(get|list|watch) {{param.resource}}' $account:stocktake catalog &&
    only_rights '' $account:stocktake {{param.ns}}
}
no_rights() { only_rights '' $account:default catalog && only_rights '' $account:default {{param.ns}}; }
issued() {
  reviewed /root/courier.token ".user.username == \"$account:courier\"" &&
    claims '.exp - .iat == {{param.hours}} * 3600' < /root/courier.token
}
{{#hard}}
projected() {
  inside cat /var/run/archive/token | claims '.aud == ["archive"] and .exp - .iat == 1800' &&
    satisfies deployment/stocktake 'any(.spec.template.spec.volumes[].projected.sources[]?;
      .serviceAccountToken.audience == "archive") and all(.spec.template.spec.containers[].volumeMounts[]; .subPath == null)' $ns
}
{{/hard}}
check 'The pod lists {{param.resource}} as stocktake, which has no other right' own_identity
check 'default has lost its rights' no_rights
check 'default mounts no token' equals false serviceaccount/default .automountServiceAccountToken $ns
check 'courier.token is valid for {{param.hours}} hours' issued
{{#hard}}
check 'The pod has a projected token for archive' projected
check 'The leaked token is refused' reviewed /opt/orrery/leaked.token '.authenticated != true'
guard 'The other token of courier still works' reviewed /opt/orrery/kept.token .authenticated
{{/hard}}
guard 'The ServiceAccount stocktake is unchanged' equals false serviceaccount/stocktake .automountServiceAccountToken $ns
