. /opt/orrery/lesson.sh
api_ready() { kubectl get --raw /readyz --request-timeout=2s >/dev/null 2>&1; }
check 'The API server is ready' saying 'The API server does not answer, or says that it is not ready' api_ready
check 'Deployment storefront has 2 ready, up-to-date replicas' rolled_out deployment/storefront 2 -n shop
if api_ready; then
  guard 'storefront is still the original Deployment' unchanged deployment/storefront .metadata.uid -n shop
  guard 'Users without a role cannot read Secrets' saying 'A user without any role is allowed to list Secrets' \
    prints ^no kubectl auth can-i list secrets --as=visitor
  guard 'A kubelet may change only what belongs to it' saying 'A kubelet is allowed to set a restricted label' \
    not kubectl --kubeconfig /etc/kubernetes/kubelet.conf label node controlplane \
    node-restriction.kubernetes.io/orrery-check=true --dry-run=server --request-timeout=2s
  guard 'The API server has no new way to log in' saying 'It accepts the tokens of a file' \
    not grep -q '^[^#]*--token-auth-file' /etc/kubernetes/manifests/kube-apiserver.yaml
fi
