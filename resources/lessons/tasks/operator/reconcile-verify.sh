. /opt/orrery/lesson.sh
certificate() { field secret/shop-tls '.data.tls\.crt' -n shop | base64 -d; }
new_key() {
  prints . field secret/shop-tls '.data.tls\.key' -n shop && not unchanged secret/shop-tls '.data.tls\.key' -n shop
}
signed() {
  field secret/shop-tls .kind -n shop || return
  certificate | openssl verify -CAfile /root/ca.crt -verify_hostname shop.example ||
    found 'The certificate in shop-tls is not for shop.example, or /root/ca.crt did not sign it'
}
check 'cert-manager has issued a new revision, and it is Ready' \
  saying 'Its revision is \(.status.revision | words). It reports: \(
    [.status.conditions[]? | select(.type == "Ready").message] | words)' satisfies certificate/shop \
  ".status | .revision > $(cat /opt/orrery/revision) and any(.conditions[]; .type == \"Ready\" and .status == \"True\")" -n shop
check 'shop-tls has a new key' saying 'shop-tls has the same key as before, or none' new_key
guard 'It has a certificate from your CA' signed
guard "The Certificate's spec is unchanged" saying 'The Certificate was edited or replaced' \
  unchanged certificate/shop '.metadata.uid} {.metadata.generation' -n shop
