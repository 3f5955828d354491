kubectl create clusterrolebinding api-to-kubelet --clusterrole=system:kubelet-api-admin --user=api-server
kubectl create clusterrolebinding api-views --clusterrole=view --user=api-server
