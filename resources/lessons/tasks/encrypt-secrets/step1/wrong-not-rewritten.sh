crictl stop $(crictl ps -q --name kube-apiserver)
until kubectl get --raw /readyz; do sleep 5; done
