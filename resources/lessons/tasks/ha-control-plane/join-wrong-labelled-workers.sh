set -e
join=$(kubeadm token create --print-join-command)
for node in controlplane-2 controlplane-3 node01; do ssh $node "$join"; done
kubectl label node controlplane-2 controlplane-3 node-role.kubernetes.io/control-plane=
