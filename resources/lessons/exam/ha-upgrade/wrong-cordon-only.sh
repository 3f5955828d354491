# Restarts the kubelet under running pods.
node={{param.node.behind}}
etcdctl snapshot save /root/{{param.file}} # /etc/profile sets the certificates here.
ssh $node sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list
ssh $node 'apt-get update && apt-mark unhold kubeadm kubelet kubectl && apt-get install -y kubeadm=1.37.0-1.1'
ssh $node kubeadm upgrade node
kubectl cordon $node
kubectl -n store scale deployment checkout --replicas=3
ssh $node apt-get install -y kubelet=1.37.0-1.1 kubectl={{param.packages.kubectl}}-1.1
ssh $node 'systemctl daemon-reload && systemctl restart kubelet'
ssh $node apt-mark hold kubeadm kubelet kubectl
kubectl uncordon $node
kubectl -n store scale deployment checkout --replicas=2
