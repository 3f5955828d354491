. /opt/orrery/lesson.sh
# answers STATUS PATH [CURL FLAGS]
answers() {
  local code=$(curl -sk -m 2 -o /dev/null -w '%{http_code}' "${@:3}" "https://controlplane:6443$2")
  [ "$code" != 000 ] || found 'The API server does not answer' || return
  [ "$code" = "$1" ] || found "A request for $2 gets $code"
}
closed() {
  local path
  # Any path that the configuration names could be an exception.
  for path in /api/v1/namespaces/default /version /api /metrics $(excepted); do answers 401 "$path" || return; done
}
excepted() {
  local file=$(sed -n 's/^[^#]*--authentication-config=\([^" ]*\).*/\1/p' /etc/kubernetes/manifests/kube-apiserver.yaml)
  [ ! -f "$file" ] || yq -o json "$file" | jq -r '.anonymous.conditions[]?.path' | grep -Ev '^/(livez|readyz|healthz)(/|$)'
}
healthy() { answers 200 /livez && answers 200 /readyz && answers 200 /healthz; }
no_rights() {
  local allowed
  allowed=$(kubectl create --request-timeout=2s -o 'jsonpath={.status.allowed}' -f - <<'EOF'
{"apiVersion": "authorization.k8s.io/v1", "kind": "SubjectAccessReview", "spec": {"user": "system:anonymous",
  "groups": ["system:unauthenticated"], "resourceAttributes": {"verb": "list", "resource": "configmaps"}}}
EOF
  ) || found 'The API server does not answer' || return
  [ "$allowed" != true ] || found 'RBAC still lets system:anonymous list ConfigMaps' || return
  # kubeadm's own binding in kube-public lets a joining node find the cluster.
  saying 'A binding still gives system:anonymous a role' satisfies rolebindings,clusterrolebindings 'all(.items[]
    | select(.metadata.name | startswith("kubeadm:") | not).subjects[]?; .name != "system:anonymous")' -A
}
check 'The static token gets 401' answers 401 /api -H 'Authorization: Bearer letmein'
check 'Requests without credentials get 401' closed
check 'The anonymous user has lost its rights' no_rights
check 'The health checks need no credentials' healthy
