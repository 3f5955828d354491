. /opt/orrery/operator.sh
is_ready() {
  local issuers
  if ! kubectl get certificate/shop -n shop; then
    stray Certificate && conforms certificates '.items[0] | must(not; "has a Certificate named `\(.metadata.name)`. Delete it, and create it with the name `shop`")' -n shop &&
      found 'The namespace `shop` has no Certificate `shop` yet. Write `certificate.yaml`, and apply it'
    return
  fi
  issuers=$(kubectl get issuers,clusterissuers -n shop -o json | jq -c '[.items[].metadata.name]')
  conforms certificate/shop "$issuers"' as $issuers
    | must(.spec.secretName == "shop-tls"; "has the `secretName` `\(.spec.secretName)`. Change it to `shop-tls`"),
      must(.spec.issuerRef.name | IN($issuers[]); "has the `issuerRef.name` `\(.spec.issuerRef.name)`, but there is no such Issuer. Change it to `\($issuers[0] // "company")`"),
      must(any(.status.conditions[]; .type == "Ready" and .status == "True");
        "is not Ready yet. `kubectl -n shop describe certificate shop` shows what cert-manager reports")' -n shop
}
lasts() {
  local dates hours
  dates=$(certificate | openssl x509 -noout -dates | cut -d= -f2)
  [ -n "$dates" ] || found 'Secret `shop-tls` has no certificate yet' || return
  hours=$((($(date -d "$(tail -1 <<< "$dates")" +%s) - $(date -d "$(head -1 <<< "$dates")" +%s)) / 3600))
  ((hours == 720)) || found "The certificate in Secret \`shop-tls\` lasts $hours hours. Set \`duration\` to 30 times 24 hours"
}
check 'The Certificate is Ready, and names shop-tls' from_file certificate.yaml is_ready
check 'shop-tls has a certificate for shop.example from your CA' from_file certificate.yaml signed
check 'It lasts 30 days' from_file certificate.yaml lasts
