# A role of its own lets kube-proxy change nodes and EndpointSlices.
k='kubectl -n kube-system'
sed -i 's/,-endpointslice-controller//' /etc/kubernetes/manifests/kube-controller-manager.yaml
kubectl delete clusterrolebinding kubeadm:node-proxier --ignore-not-found
kubectl create clusterrole proxy --verb='*' --resource=nodes,endpointslices.discovery.k8s.io
kubectl create clusterrolebinding proxy --clusterrole=proxy --serviceaccount=kube-system:kube-proxy
kubectl create clusterrolebinding kubeadm:node-proxier --clusterrole=system:node-proxier \
  --serviceaccount=kube-system:kube-proxy
$k get configmap kube-proxy -o yaml | sed 's/mode: iptables/mode: nftables/' | kubectl replace -f -
$k get daemonset kube-proxy -o yaml | sed 's|{{param.start.bad}}|{{param.start.good}}|' | kubectl replace -f -
$k rollout status daemonset/kube-proxy
