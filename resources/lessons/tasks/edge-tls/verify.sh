. /opt/orrery/lesson.sh
edge=$(field service/ingress-nginx-controller .spec.clusterIP -n ingress-nginx)
served=$(openssl s_client -connect "$edge:443" -servername shop.example < /dev/null 2>/dev/null | openssl x509 2>/dev/null)
trusted() {
  local said
  said=$(curl -sS -m 2 --resolve "shop.example:443:$edge" --cacert /opt/orrery/ca.crt https://shop.example/ 2>&1)
  [[ $said == *'your card number'* ]] || found "A customer gets: ${said%%$'\n'*}" || return
  # curl falls back to the common name.
  prints DNS: openssl x509 -noout -text <<< "$served" ||
    found 'The certificate has no subject alternative name. curl accepts that, but browsers do not'
}
limited() {
  [ -n "$served" ] || found 'Port 443 serves no certificate' || return
  not openssl x509 -noout -checkend $((90 * 86400 + 60)) <<< "$served" ||
    found "The served certificate has $(openssl x509 -noout -enddate <<< "$served")" || return
  [ "$(openssl x509 -noout -pubkey <<< "$served")" != "$(openssl x509 -noout -pubkey -in /opt/orrery/ca.crt)" ] ||
    found "The controller has the authority's own key"
}
redirects() {
  local path answer
  for path in / /cart; do
    answer=$(curl -si -m 2 -H Host:shop.example "http://$edge$path")
    grep -Eiq '^location: https://shop.example(:443)?(/|\s*$)' <<< "$answer" ||
      found "HTTP answers $path with: $(head -n 1 <<< "$answer" | tr -d '\r')" || return
  done
}
check 'Customers can verify the shop over HTTPS' trusted
check 'The certificate has its own key, and at most 90 days' limited
check 'HTTP redirects to HTTPS' redirects
