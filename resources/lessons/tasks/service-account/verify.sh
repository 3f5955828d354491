. /opt/orrery/lesson.sh
account=system:serviceaccount:default
lists() {
  kubectl exec deployment/inventory -- sh -c 'cd /var/run/secrets/kubernetes.io/serviceaccount &&
    curl -fs -m 1 --cacert ca.crt -H "Authorization: Bearer $(cat token)" \
      https://kubernetes.default.svc/api/v1/namespaces/default/services'
}
nothing_elsewhere() {
  local namespace
  for namespace in kube-node-lease $(field rolebindings '.items[*].metadata.namespace' -A | tr ' ' '\n' | sort -u); do
    [ "$namespace" = default ] || only_rights '' $account:inventory "$namespace" || return
  done
}
check 'The Deployment uses ServiceAccount inventory' \
  equals inventory deployment/inventory .spec.template.spec.serviceAccountName
check 'Its pod lists Services with its own token' \
  saying 'The request from the pod is refused, or the pod has no token' lists
check 'It can do nothing else in default' only_rights '(get|list|watch) services' $account:inventory default
check 'It has no permissions in other namespaces' nothing_elsewhere
guard 'ServiceAccount default has no permissions' only_rights '' $account:default default
