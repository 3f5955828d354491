yq -i 'del(.resources[0].providers[0].secretbox.keys[1])' /etc/kubernetes/pki/encryption.yaml
crictl stop $(crictl ps -q --name kube-apiserver)
until kubectl get --raw /readyz; do sleep 5; done
