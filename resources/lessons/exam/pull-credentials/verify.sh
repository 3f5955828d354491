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
# The kubelet reads both types of Secret.
logins='(if .type == "kubernetes.io/dockercfg" then .data[".dockercfg"] | @base64d | fromjson
  elif .type == "kubernetes.io/dockerconfigjson" then .data[".dockerconfigjson"] | @base64d | fromjson | .auths else {} end)'
has_login() {
  saying "Its type is \\(.type), and it has logins for: \\($logins | keys | words)" satisfies secret/{{param.name}} \
    "$logins"' | length == 1 and (keys[0] | contains("localhost:5001"))' $ns &&
    saying 'Its user or password is not the one in the file' satisfies secret/{{param.name}} "$logins"'
      | (.[] | if .auth then .auth | @base64d else .username + ":" + .password end) == "orrery:orrery-password"' $ns
}
# The pod, since it may also get the Secret from its ServiceAccount.
uses_secret() {
  pulls viewer true $ns && saying 'The pull Secrets of its pod are: \([.spec.imagePullSecrets[]?.name] | words)' \
    satisfies "pod/$(pods_of viewer $ns | head -1)" 'any(.spec.imagePullSecrets[]?; .name == "{{param.name}}")' $ns
}
check '{{param.name}} has only the login for this registry' has_login
check 'viewer runs with that Secret' uses_secret
check 'thumbs runs with its own Secret' pulls thumbs '.imagePullSecrets == [{name: "thumbs-pull"}]' $ns
check 'indexer runs with the Secret of its ServiceAccount' inherits
{{#hard}}
is_withdrawn() {
  equals mirror-a serviceaccount/default '.imagePullSecrets[*].name' $jobs &&
    kubectl get secret/mirror-a $jobs && not kubectl get secret/mirror-b $jobs
}
check 'Only the login of intern is withdrawn' is_withdrawn
{{/hard}}
