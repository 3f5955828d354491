. /opt/orrery/operator.sh
new_key() {
  kubectl get secret/shop-tls -n shop && prints . field secret/shop-tls '.data.tls\.key' -n shop ||
    found 'There is no key in Secret `shop-tls` now. cert-manager makes one if the Certificate and its Issuer exist' || return
  ! unchanged secret/shop-tls '.data.tls\.key' -n shop ||
    found 'Secret `shop-tls` still has the leaked key in `tls.key`. cert-manager leaves a valid Secret alone, so delete the Secret'
}
reissued() {
  conforms certificate/shop "$(cat /opt/orrery/revision)"' as $before | .status
    | must(.revision > $before; "has the `status.revision` \(.revision // 0), so cert-manager has not issued it again yet"),
      must(any(.conditions[]; .type == "Ready" and .status == "True");
        "is not Ready yet. `kubectl -n shop describe certificate shop` shows what cert-manager reports")' -n shop
}
check 'shop-tls has a new key' new_key
check 'cert-manager has issued a new revision, and it is Ready' reissued
guard 'It has a certificate from your CA' signed
guard "The Certificate's spec is unchanged" saying 'Certificate `shop` was edited or replaced, and only its Secret should change. Restart the lesson to try again' \
  unchanged certificate/shop '.metadata.uid} {.metadata.generation' -n shop
