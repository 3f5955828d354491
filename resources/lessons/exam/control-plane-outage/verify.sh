. /opt/orrery/lesson.sh
api_ready() { kubectl get --raw /readyz --request-timeout=2s; }
has_data() { api_ready && unchanged deployment/dispatch .metadata.uid -n {{param.ns}}; }
# A component that works keeps renewing its leader election Lease.
leads() {
  local renewed
  renewed=$(field "lease/$1" .spec.renewTime -n kube-system) && (($(date +%s) - $(date -d "$renewed" +%s) < 15))
}
static_pods() {
  for name in etcd kube-apiserver kube-controller-manager kube-scheduler; do
    ready "pod/$name-controlplane" -n kube-system || return
  done
}
same_template() { ! has_data || unchanged deployment/dispatch .spec.template -n {{param.ns}}; }
check 'The API server is ready, with its earlier data' has_data
check 'The controller manager works' leads kube-controller-manager
check 'The scheduler works' leads kube-scheduler
check 'All four static pods are Ready' static_pods
check 'dispatch has {{param.replicas}} ready replicas' rolled_out deployment/dispatch {{param.replicas}} -n {{param.ns}}
guard 'The pod template of dispatch is unchanged' same_template
guard 'The API server still authorizes with Node and RBAC' \
  grep -Eq -- '^[^#]*--authorization-mode=(Node,RBAC|RBAC,Node)"? *$' /etc/kubernetes/manifests/kube-apiserver.yaml
