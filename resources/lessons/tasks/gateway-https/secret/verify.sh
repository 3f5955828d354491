. /opt/orrery/wiki.sh
stored() {
  local holders
  holders=$(certificates)
  ! grep -q ^default/ <<< "$holders" || return 0
  [ -z "$holders" ] || found "The Secret is in the namespace ${holders%%/*}. Create it in default, where the Gateway is" || return
  conforms secret/wiki-tls 'must(.type == "kubernetes.io/tls"; "has the type \(.type). Delete it, and use create secret tls")' &&
    found 'Secret wiki-tls holds another certificate than wiki.crt. Delete it, and create it again'
}
check 'A TLS Secret in default holds wiki.crt' stored
