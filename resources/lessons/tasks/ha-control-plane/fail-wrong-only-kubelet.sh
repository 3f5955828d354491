# The node turns NotReady, but its etcd member and API server keep running.
ssh controlplane-3 systemctl stop kubelet
kubectl create deployment web --image=nginx --replicas=2
