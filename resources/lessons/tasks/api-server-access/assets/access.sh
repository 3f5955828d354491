. /opt/orrery/lesson.sh
manifest=/etc/kubernetes/manifests/kube-apiserver.yaml

manifest_is_valid() { valid_static_pod $manifest; }

# flag NAME: prints its value in the manifest.
flag() { yq -o json $manifest | jq -r --arg flag "$1=" '[.spec.containers[0].command[] | select(startswith($flag))] | last // "" | ltrimstr($flag)'; }

# is_up: the API server answers. If it does not, its last container may say why.
is_up() {
  kubectl get --raw /version --request-timeout=2s && return
  manifest_is_valid || return
  local log unknown='unknown flag: (--[a-z-]+)' missing='open ([^ :]+): no such file'
  log=$(crictl logs --tail=5 "$(crictl ps -aq --name kube-apiserver | head -1)" 2>&1)
  [[ ! $log =~ $unknown ]] || found "The API server does not know the flag \`${BASH_REMATCH[1]}\`. Correct it in \`kube-apiserver.yaml\`, and wait" || return
  [[ ! $log =~ $missing ]] || found "The API server cannot start, because it finds no file \`${BASH_REMATCH[1]}\`. Correct or remove its flag in \`kube-apiserver.yaml\`, and wait" || return
  found 'The API server does not answer. A restart takes up to a minute, or longer after several in a row. If it stays down, find its container with `crictl ps -a`, and read `crictl logs ID`'
}

# status PATH [CURL FLAGS]: prints the HTTP status of a request.
status() { curl -sk -m 2 -o /dev/null -w '%{http_code}' "${@:2}" "https://controlplane:6443$1"; }

token_refused() {
  is_up || return
  local code=$(status /api -H 'Authorization: Bearer letmein')
  [ "$code" != 401 ] || return 0
  manifest_is_valid || return
  local file=$(flag --token-auth-file)
  [ -n "$file" ] || found "The token still gets $code, because the old API server is running. Wait for the kubelet to replace it" || return
  grep -q letmein "$file" || found "The token still gets $code, because the API server reads its file only at the start. Delete the line with \`--token-auth-file\`, and save" || return
  found "The token gets the status $code. Delete the line with \`--token-auth-file\` from \`kube-apiserver.yaml\`, and save"
}

no_rights() {
  local allowed
  is_up || return
  # kubeadm's own binding in kube-public lets a joining node find the cluster.
  saying '\(first(.items[] | select((.metadata.name | startswith("kubeadm:") | not) and any(.subjects[]?; .name == "system:anonymous")))
      | "\(.kind) `\(.metadata.name)` gives `system:anonymous` the role `\(.roleRef.name)`"). Delete that binding' \
    satisfies rolebindings,clusterrolebindings 'all(.items[]
    | select(.metadata.name | startswith("kubeadm:") | not).subjects[]?; .name != "system:anonymous")' -A || return
  allowed=$(kubectl create --request-timeout=2s -o 'jsonpath={.status.allowed}' -f - <<'EOF'
{"apiVersion": "authorization.k8s.io/v1", "kind": "SubjectAccessReview", "spec": {"user": "system:anonymous",
  "groups": ["system:unauthenticated"], "resourceAttributes": {"verb": "list", "resource": "configmaps"}}}
EOF
  ) || found 'The API server does not answer' || return
  [ "$allowed" != true ] || found 'A binding of the group `system:unauthenticated` lets anonymous callers list ConfigMaps. Delete that binding'
}
