# This binding gave every node the rights that any node might need. The Node authorizer is enough.
kubectl delete clusterrolebinding kubelet-compatibility
# NodeRestriction limits what a kubelet may write.
yq -i '.spec.containers[0].command += ["--enable-admission-plugins=NodeRestriction"]' \
  /etc/kubernetes/manifests/kube-apiserver.yaml
