kubectl delete clusterrolebinding wallboard
curl -sk https://controlplane:6443/api/v1/configmaps
