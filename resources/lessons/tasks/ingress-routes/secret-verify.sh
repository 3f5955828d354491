. /opt/orrery/sites.sh
stored() {
  local holders
  holders=$(certificates)
  ! grep -q ^default/ <<< "$holders" || return 0
  [ -z "$holders" ] || found "The Secret is in the namespace ${holders%%/*}. Create it in default, where the Ingress will be" || return
  conforms secret/shop-tls 'must(.type == "kubernetes.io/tls"; "has the type \(.type). Delete it, and use create secret tls")' &&
    found 'Secret shop-tls holds another certificate than shop.crt. Delete it, and create it again'
}
check 'A TLS Secret in default holds shop.crt' stored
