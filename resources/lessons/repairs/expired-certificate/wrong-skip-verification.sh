kubeadm certs renew all
cp /etc/kubernetes/admin.conf ~/.kube/config
kubectl config set-cluster kubernetes --insecure-skip-tls-verify=true
