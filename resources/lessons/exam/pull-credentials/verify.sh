. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
jobs='-n {{param.ns}}-jobs'
# pulls DEPLOYMENT FILTER NAMESPACE...
pulls() {
  rolled_out "deployment/$1" 1 "${@:3}" && satisfies "deployment/$1" '.spec.template.spec |
    (.containers[0] | .image == "localhost:5001/imaging:3" and .imagePullPolicy == "Always") and '"$2" "${@:3}"
}
inherits() {
  pulls indexer '.serviceAccountName == "runner" and .imagePullSecrets == null' $jobs &&
    satisfies serviceaccount/runner '.imagePullSecrets | length > 0' $jobs
}
check '{{param.name}} has only the login for this registry' satisfies secret/{{param.name}} \
  '.type == "kubernetes.io/dockerconfigjson" and (.data[".dockerconfigjson"] | @base64d | fromjson | .auths |
    length == 1 and (keys[0] | contains("localhost:5001")) and
    (.[] | if .auth then .auth | @base64d else .username + ":" + .password end) == "orrery:orrery-password")' $ns
check 'viewer runs with that Secret' pulls viewer 'any(.imagePullSecrets[]?; .name == "{{param.name}}")' $ns
check 'thumbs runs with its own Secret' pulls thumbs '.imagePullSecrets == [{name: "thumbs-pull"}]' $ns
check 'indexer runs with the Secret of its ServiceAccount' inherits
{{#hard}}
is_withdrawn() {
  equals mirror-a serviceaccount/default '.imagePullSecrets[*].name' $jobs &&
    kubectl get secret/mirror-a $jobs && not kubectl get secret/mirror-b $jobs
}
check 'Only the login of intern is withdrawn' is_withdrawn
{{/hard}}
