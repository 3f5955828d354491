. /opt/orrery/operator.sh
stored() {
  local secrets
  secrets=$(ca_secrets)
  # A ClusterIssuer reads its Secret from the namespace cert-manager.
  grep -Eq '^(shop|cert-manager)/' <<< "$secrets" && return
  secrets=${secrets%%$'\n'*}
  [ -z "$secrets" ] || found "Secret \`${secrets#*/}\` is in the namespace \`${secrets%/*}\`. Create it again with \`-n shop\`" || return
  kubectl get secret/company-ca -n shop || found 'The namespace `shop` has no Secret `company-ca` yet. Create it from the two files' || return
  conforms secret/company-ca '"Delete it, and create it again with `create secret tls`" as $redo | .data // {}
    | must(has("tls.crt") and has("tls.key"); "has the keys \(keys | shown), but needs `tls.crt` and `tls.key`. \($redo)"),
      "does not have the content of `ca.crt` in `tls.crt`. \($redo)"' -n shop
}
check 'A Secret holds your CA' stored
