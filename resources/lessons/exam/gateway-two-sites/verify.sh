. /opt/orrery/lesson.sh
domain={{param.domain}}
address=$(field gateway/front '.status.addresses[0].value' -n {{param.ns}} 2>/dev/null)
# https|http SITE PATH [CURL FLAGS]
https() { curl -s -m 1 --resolve "$1.$domain:443:$address" "https://$1.$domain$2" "${@:3}"; }
http() { curl -s -m 1 -H "Host: $1.$domain" "http://$address$2" "${@:3}"; }
has_certificates() { https shop / --cacert /opt/orrery/shop.crt && https pay / --cacert /opt/orrery/pay.crt; }
reaches_checkout() {
  prints '^checkout /card$' https pay /card -k &&
    satisfies referencegrants '.items != [] and all(.items[].spec.to[]; .name == "checkout")' -n payments
}
redirects() {
  for site in shop pay; do
    prints "^{{param.code}} https://$site.$domain(:443)?/cart\$" \
      http $site /cart -o /dev/null -w '%{http_code} %{redirect_url}' || return
  done
}
{{#hard}}
has_exception() {
  for site in shop pay; do prints '^solver /.well-known/proof$' http $site /.well-known/proof || return; done
}
has_header() { https $1 / -ki | grep -iq '^{{param.header.name}}: {{param.header.value}}'; }
only_pay_has_header() { has_header pay && not has_header shop; }
{{/hard}}
check 'Each host presents its own certificate' has_certificates
check 'The shop answers over HTTPS' prints '^shop /cart$' https shop /cart -k
check 'The payment host leads to checkout, the only Service that is granted' reaches_checkout
check 'HTTP redirects to HTTPS with {{param.code}}, for both hosts' redirects
{{#hard}}
check '/.well-known goes to solver over HTTP' has_exception
check 'Only the payment host adds {{param.header.name}}' only_pay_has_header
{{/hard}}
guard 'No route is in the namespace payments' satisfies httproutes '.items == []' -n payments
