. /opt/orrery/lesson.sh
certificate() { field secret/shop-tls '.data.tls\.crt' -n shop | base64 -d; }
signed() { certificate | openssl verify -CAfile /root/ca.crt -verify_hostname shop.example; }
lifetime() {
  local dates
  dates=$(certificate | openssl x509 -noout -dates | cut -d= -f2) &&
    echo $((($(date -d "$(tail -1 <<< "$dates")" +%s) - $(date -d "$(head -1 <<< "$dates")" +%s)) / 3600))
}
check 'The Certificate is Ready, and names shop-tls' satisfies certificate/shop \
  '.spec.secretName == "shop-tls" and any(.status.conditions[]; .type == "Ready" and .status == "True")' -n shop
check 'shop-tls has a certificate for shop.example from your CA' signed
check 'It lasts 30 days' prints '^720$' lifetime
