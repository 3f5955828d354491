set -e
. /opt/orrery/lesson.sh
upgrade() {
  ssh $1 "set -e; sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list
    apt-get update; apt-mark unhold kubeadm kubelet kubectl
    apt-get install -y kubeadm=1.37.0-1.1 kubelet=1.37.0-1.1 kubectl=1.37.0-1.1; apt-mark hold kubeadm kubelet kubectl
    kubeadm upgrade $2; systemctl restart kubelet"
}
upgrade controlplane 'apply -y v1.37.0'
upgrade {{param.node.done}} node
eventually kubectl create namespace store
kubectl taint nodes --all node-role.kubernetes.io/control-plane-
kubectl cordon controlplane {{param.node.done}}
# A second pod on the node, which no budget protects.
kubectl -n store create deployment catalog --image=nginx
kubectl -n store create deployment checkout --image=nginx --replicas=2
kubectl -n store rollout status deployment/checkout
kubectl uncordon controlplane {{param.node.done}}
kubectl -n store create poddisruptionbudget checkout --selector=app=checkout --min-available=2
remember pdb/checkout '.metadata.uid} {.metadata.generation' -n store
etcdctl get /registry/namespaces/store -w json | jq '.kvs[0].create_revision' > /opt/orrery/first-revision
forget_history
