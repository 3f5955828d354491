. /opt/orrery/lesson.sh
stored() { etcdctl get "$1" --print-value-only | head -c 40 | grep -aEq '^k8s:enc:[a-z]+:v1:key1:'; }
all_encrypted() {
  local key keys
  keys=$(etcdctl get /registry/secrets/ --prefix --keys-only) || found 'etcd does not answer' || return
  for key in $keys; do stored "$key" || found "$key is not encrypted with key1" || return; done
}
# What the next Secret is written with: the first key of the first provider that applies.
encrypts_next() {
  local file=/etc/kubernetes/pki/encryption.yaml
  grep -Eq "^[^#]*$file" /etc/kubernetes/manifests/kube-apiserver.yaml || found "The API server does not use $file" || return
  yq -o json $file | jq -e 'first(.resources[] | select(any(.resources[]; IN("secrets", "*.", "*.*"))))
    | .providers[0][].keys[0].name == "key1"' || found 'The first provider for Secrets does not begin with key1'
}
readable() {
  kubectl get --raw /version --request-timeout=2s || found 'The API server does not answer' || return
  [ "$(field secret/payment-key .data.key -n shop | base64 -d)$(field secret/mail-key .data.key | base64 -d)" = \
    practice-4471practice-9024 ] || found 'payment-key or mail-key cannot be read, or has changed'
}
check 'Every Secret in etcd is encrypted with key1' all_encrypted
check 'New Secrets get key1 too' encrypts_next
check 'The API server returns their values' readable
