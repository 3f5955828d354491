kubectl delete clusterrolebinding wallboard
sed -i 's|--token-auth-file=.*|--anonymous-auth=false|' /etc/kubernetes/manifests/kube-apiserver.yaml
