node={{param.node.behind}}
{{#hard}}
etcdctl snapshot save /root/{{param.file}} # /etc/profile sets the certificates here.
{{/hard}}

# Each minor version has its own repository. Only the first control-plane node runs "upgrade apply".
ssh $node sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list
ssh $node 'apt-get update && apt-mark unhold kubeadm kubelet kubectl && apt-get install -y kubeadm=1.37.0-1.1'
ssh $node kubeadm upgrade node

# The budget needs 2 ready pods, so an eviction needs a third.
kubectl cordon $node
kubectl -n store scale deployment checkout --replicas=3
kubectl drain $node --ignore-daemonsets --delete-emptydir-data
ssh $node apt-get install -y kubelet=1.37.0-1.1{{#hard}} kubectl={{param.packages.kubectl}}-1.1{{/hard}}
ssh $node 'systemctl daemon-reload && systemctl restart kubelet'
ssh $node apt-mark hold kubeadm kubelet kubectl
kubectl uncordon $node
kubectl -n store scale deployment checkout --replicas=2
