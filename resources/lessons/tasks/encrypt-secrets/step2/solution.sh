file=/etc/kubernetes/pki/encryption.yaml
restart() {
  crictl stop $(crictl ps -q --name kube-apiserver)
  until kubectl get --raw /readyz; do sleep 5; done
}
# The new key goes first. The old one still decrypts.
key=$(head -c 32 /dev/urandom | base64) yq -i '.resources[0].providers =
  [{"secretbox": {"keys": [{"name": "key2", "secret": strenv(key)}]}}] + .resources[0].providers' $file
restart
kubectl get secrets -A -o json | kubectl replace -f -
# Nothing needs the other providers now.
yq -i '.resources[0].providers = [.resources[0].providers[0]]' $file
restart
