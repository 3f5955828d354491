k='kubectl -n kube-system'
# A leading minus in --controllers switches a controller off.
sed -i 's/,-endpointslice-controller//' /etc/kubernetes/manifests/kube-controller-manager.yaml
# {{param.rights.cause}}.
kubectl delete clusterrolebinding kubeadm:node-proxier --ignore-not-found
kubectl create clusterrolebinding kubeadm:node-proxier --clusterrole=system:node-proxier \
  --serviceaccount=kube-system:kube-proxy
{{#hard}}
# kube-proxy reads this when it starts, and the next change replaces its pods.
$k get configmap kube-proxy -o yaml | sed 's/mode: iptables/mode: nftables/' | kubectl replace -f -
{{/hard}}
# {{param.start.cause}}.
$k get daemonset kube-proxy -o yaml | sed 's|{{param.start.bad}}|{{param.start.good}}|' | kubectl replace -f -
$k rollout status daemonset/kube-proxy
