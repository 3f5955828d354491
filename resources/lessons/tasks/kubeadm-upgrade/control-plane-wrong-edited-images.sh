set -e
for object in configmap/kubeadm-config daemonset/kube-proxy; do
  kubectl -n kube-system get $object -o yaml | sed 's/v1.36.2/v1.37.0/; /resourceVersion:/d' | kubectl replace -f -
done
sed -i s/v1.36.2/v1.37.0/ /etc/kubernetes/manifests/kube-*.yaml
