. /opt/orrery/operator.sh
signs() {
  local secrets
  secrets=$(ca_secrets | jq -Rsc 'split("\n")')
  satisfies issuers,clusterissuers 'any(.items[]; ("\(.metadata.namespace // "cert-manager")/\(.spec.ca.secretName)" | IN('"$secrets"'[]))
    and any(.status.conditions[]?; .type == "Ready" and .status == "True"))' -n shop && return
  local name
  name=$(kubectl get issuers -n shop -o name | tail -n 1)
  [ -n "$name" ] || { stray Issuer && found 'The namespace `shop` has no Issuer yet. Write `issuer.yaml`, and apply it'; return; }
  conforms "issuer/${name#*/}" '('"$secrets"' | map(select(startswith("shop/")) | ltrimstr("shop/"))) as $names
    | must(.spec.ca; "has no `spec.ca`, so it does not sign with your CA. Give it only `ca` in its `spec`"),
      must($names[0]; "reads its Secret from the namespace `shop`, where no Secret holds your CA. Create the Secret there"),
      must(.spec.ca.secretName | IN($names[]); "has the `secretName` `\(.spec.ca.secretName)`, but your CA is in Secret `\($names[0])`. Correct the file, and apply it"),
      "is not Ready yet. `kubectl -n shop describe issuer` shows what cert-manager reports"' -n shop
}
check 'An Issuer with your CA is Ready' from_file issuer.yaml signs
