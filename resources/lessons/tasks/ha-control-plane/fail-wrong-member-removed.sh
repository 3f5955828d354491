ssh controlplane-3 'kubeadm reset -f; poweroff'
sleep 15
kubectl create deployment web --image=nginx --replicas=2
