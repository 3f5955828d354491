. /opt/orrery/lesson.sh
stored() { etcdctl get "$1" --print-value-only | head -c 40 | grep -aEq '^k8s:enc:[a-z]+:v1:key2:'; }
all_encrypted() {
  local key keys
  keys=$(etcdctl get /registry/secrets/ --prefix --keys-only) || found 'etcd does not answer' || return
  for key in $keys; do stored "$key" || found "$key is not encrypted with key2" || return; done
}
old_key_gone() {
  not grep -Fqf /opt/orrery/old-keys /etc/kubernetes/pki/encryption.yaml || found 'The file still holds the key from the ticket'
}
readable() {
  kubectl get --raw /version --request-timeout=2s || found 'The API server does not answer' || return
  [ "$(field secret/payment-key .data.key -n shop | base64 -d)$(field secret/mail-key .data.key | base64 -d)" = \
    practice-4471practice-9024 ] || found 'payment-key or mail-key cannot be read, or has changed'
}
check 'Every Secret in etcd is encrypted with key2' all_encrypted
check 'The old key is out of the configuration' old_key_gone
check 'The API server returns their values' readable
