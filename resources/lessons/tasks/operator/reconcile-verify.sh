. /opt/orrery/lesson.sh
certificate() { field secret/shop-tls '.data.tls\.crt' -n shop | base64 -d; }
new_key() {
  prints . field secret/shop-tls '.data.tls\.key' -n shop && not unchanged secret/shop-tls '.data.tls\.key' -n shop
}
signed() { certificate | openssl verify -CAfile /root/ca.crt -verify_hostname shop.example; }
check 'cert-manager has issued a new revision, and it is Ready' satisfies certificate/shop \
  ".status | .revision > $(cat /opt/orrery/revision) and any(.conditions[]; .type == \"Ready\" and .status == \"True\")" -n shop
check 'shop-tls has a new key' new_key
guard 'It has a certificate from your CA' signed
guard "The Certificate's spec is unchanged" unchanged certificate/shop '.metadata.uid} {.metadata.generation' -n shop
