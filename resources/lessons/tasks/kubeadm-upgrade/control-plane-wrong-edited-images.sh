set -e
apt-get update
apt-get install -y --allow-change-held-packages kubeadm=1.36.3-1.1
for object in configmap/kubeadm-config daemonset/kube-proxy; do
  kubectl -n kube-system get $object -o yaml | sed s/v1.36.2/v1.36.3/ | kubectl replace -f -
done
sed -i s/v1.36.2/v1.36.3/ /etc/kubernetes/manifests/kube-*.yaml
