. /opt/orrery/lesson.sh

# Prints NAMESPACE/NAME of each Secret that holds the company's CA.
ca_secrets() {
  kubectl get secrets -A -o json | jq -r --arg ca "$(< /root/ca.crt)" '.items[]
    | select(.data["tls.key"] and (.data["tls.crt"] // "" | @base64d | contains($ca))) | .metadata | "\(.namespace)/\(.name)"'
}

# stray KIND: fails if an object of this kind is in the namespace default.
stray() {
  local name
  name=$(kubectl get "$1" -n default -o 'jsonpath={.items[*].metadata.name}')
  [ -z "$name" ] || found "$1 \`${name%% *}\` is in the namespace \`default\`. Create it in the namespace \`shop\`"
}

certificate() { field secret/shop-tls '.data.tls\.crt' -n shop | base64 -d; }

signed() {
  kubectl get secret/shop-tls -n shop || found 'There is no Secret `shop-tls` yet. cert-manager creates it for a Certificate' || return
  certificate | openssl verify -CAfile /root/ca.crt ||
    found 'Your CA did not sign the certificate in Secret `shop-tls`. Let `issuerRef` name an Issuer that has `spec.ca`' || return
  certificate | openssl verify -CAfile /root/ca.crt -verify_hostname shop.example ||
    found 'The certificate in Secret `shop-tls` is not for `shop.example`. Put that name in the `dnsNames` of Certificate `shop`'
}
