. /opt/orrery/lesson.sh
certificate() { field secret/shop-tls '.data.tls\.crt' -n shop | base64 -d; }
signed() {
  field secret/shop-tls .kind -n shop || return
  certificate | openssl verify -CAfile /root/ca.crt -verify_hostname shop.example ||
    found 'The certificate in shop-tls is not for shop.example, or /root/ca.crt did not sign it'
}
lifetime() {
  local dates
  dates=$(certificate | openssl x509 -noout -dates | cut -d= -f2) &&
    echo $((($(date -d "$(tail -1 <<< "$dates")" +%s) - $(date -d "$(head -1 <<< "$dates")" +%s)) / 3600))
}
check 'The Certificate is Ready, and names shop-tls' \
  saying 'It names \(.spec.secretName), and reports: \(
    [.status.conditions[]? | select(.type == "Ready").message] | words)' satisfies certificate/shop \
  '.spec.secretName == "shop-tls" and any(.status.conditions[]; .type == "Ready" and .status == "True")' -n shop
check 'shop-tls has a certificate for shop.example from your CA' signed
check 'It lasts 30 days' saying 'It lasts \(.) hours' prints '^720$' lifetime
