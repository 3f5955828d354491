kubectl create clusterrolebinding api-to-kubelet --clusterrole=system:kubelet-api-admin --user=admin
