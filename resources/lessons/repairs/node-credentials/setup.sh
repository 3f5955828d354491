set -e
. /opt/orrery/lesson.sh
kubectl create namespace vault
kubectl -n vault create secret generic signing-key --from-literal=key=practice-7710
kubectl create secret generic web --from-literal=key=practice-1188
eventually kubectl run web --image=nginx --override-type=strategic \
  --overrides='{"spec": {"containers": [{"name": "web", "envFrom": [{"secretRef": {"name": "web"}}]}]}}'
kubectl create clusterrolebinding kubelet-compatibility --clusterrole=system:node --group=system:nodes
kubectl wait --for=condition=Ready pod/web --timeout=120s
sed -i '/--enable-admission-plugins=/d' /etc/kubernetes/manifests/kube-apiserver.yaml
eventually kubectl --kubeconfig /etc/kubernetes/kubelet.conf label node controlplane \
  node-restriction.kubernetes.io/payments=true --dry-run=server --request-timeout=2s
