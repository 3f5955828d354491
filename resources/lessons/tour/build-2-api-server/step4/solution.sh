new-cert admin /CN=admin/O=system:masters
new-kubeconfig admin localhost
cp /etc/cluster/admin.conf ~/.kube/config
kubectl create deployment web --image=nginx --replicas=2
etcdctl get /registry/deployments --prefix --keys-only
kubectl get deployments,replicasets,pods
