# Repairs kube-proxy, which has no endpoints to work with.
k='kubectl -n kube-system'
kubectl delete clusterrolebinding kubeadm:node-proxier --ignore-not-found
kubectl create clusterrolebinding kubeadm:node-proxier --clusterrole=system:node-proxier \
  --serviceaccount=kube-system:kube-proxy
$k get configmap kube-proxy -o yaml | sed 's/mode: iptables/mode: nftables/' | kubectl replace -f -
$k get daemonset kube-proxy -o yaml | sed 's|{{param.start.bad}}|{{param.start.good}}|' | kubectl replace -f -
$k rollout status daemonset/kube-proxy
