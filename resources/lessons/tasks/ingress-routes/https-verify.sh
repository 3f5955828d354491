. /opt/orrery/sites.sh
shop() { curl -sS -m 1 --resolve "shop.example:443:$address" "${@:2}" "https://shop.example$1"; }
reaches_shop() { leads_to shop && { prints 'Welcome to nginx' shop / -k && shop /50x.html -kf || why_unreachable shop 80; }; }
presents_certificate() {
  local secret
  shop / --cacert /root/shop.crt && return
  secret=$(certificates | sed -n 's|^default/||p' | head -1)
  each_ingress shop '.spec.tls[0].secretName | must(.; "names no TLS Secret. Delete it, and end its rule with ,tls='"${secret:-SECRET}"'"),
    must(. == "'"$secret"'"; "names the Secret \(.), but shop.crt is in '"${secret:-no Secret of default}"'. Delete the Ingress, and create it again")' &&
    found 'The controller does not present shop.crt for shop.example yet'
}
check 'All paths of https://shop.example reach shop' reaches_shop
check 'It presents shop.crt' presents_certificate
guard 'All paths of http://docs.example reach docs' reaches_docs
guard 'Other hosts get a 404' other_hosts
guard 'The Services keep their ports' keep_ports
