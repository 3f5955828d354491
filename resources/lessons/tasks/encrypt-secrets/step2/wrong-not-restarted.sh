key=$(openssl rand -base64 32) yq -i '.resources[0].providers[0].secretbox.keys |= [{"name": "key2", "secret": strenv(key)}] + .' \
  /etc/kubernetes/pki/encryption.yaml
crictl stop $(crictl ps -q --name kube-apiserver)
until kubectl get --raw /readyz; do sleep 5; done
kubectl get secrets -A -o json | kubectl replace -f -
yq -i 'del(.resources[0].providers[0].secretbox.keys[1])' /etc/kubernetes/pki/encryption.yaml
