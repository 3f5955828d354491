kubectl create clusterrolebinding api-to-kubelet --clusterrole=cluster-admin --user=api-server
