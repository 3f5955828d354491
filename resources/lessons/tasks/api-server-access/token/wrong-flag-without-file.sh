rm /etc/kubernetes/pki/tokens.csv
crictl stop $(crictl ps -q --name kube-apiserver)
