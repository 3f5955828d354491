. /opt/orrery/lesson.sh
domain={{param.domain}}
address=$(field gateway/front '.status.addresses[0].value' -n {{param.ns}} 2>/dev/null)
# https|http SITE PATH [CURL FLAGS]
https() { curl -s -m 1 --resolve "$1.$domain:443:$address" "https://$1.$domain$2" "${@:3}"; }
http() { curl -s -m 1 -H "Host: $1.$domain" "http://$address$2" "${@:3}"; }
has_certificates() { https shop / --cacert /opt/orrery/shop.crt && https pay / --cacert /opt/orrery/pay.crt; }
reaches_checkout() {
  prints '^checkout /card$' https pay /card -k &&
    saying 'The grants in payments are for: \([.items[].spec.to[] | .kind + " " + (.name // "(all)")] | words)' \
      satisfies referencegrants '[.items[].spec.to[] | select(.kind == "Service").name] | unique == ["checkout"]' -n payments
}
redirects() {
  for site in shop pay; do
    prints "^{{param.code}} https://$site.$domain(:443)?/cart\$" \
      http $site /cart -o /dev/null -w '%{http_code} %{redirect_url}' || return
  done
}
{{#hard}}
has_exception() {
  for site in shop pay; do
    prints '^solver /.well-known/proof$' http $site /.well-known/proof &&
      saying "solver also answers $site.$domain over HTTPS" not prints ^solver https $site /.well-known/proof -k || return
  done
}
has_header() { https $1 / -ki | grep -iq '^{{param.header.name}}: {{param.header.value}}'; }
only_pay_has_header() { has_header pay && not has_header shop; }
{{/hard}}
check 'Each host presents its own certificate' has_certificates
check 'The shop answers over HTTPS' prints '^shop /cart$' https shop /cart -k
check 'The payment host leads to checkout, the only Service that is granted' reaches_checkout
check 'HTTP redirects to HTTPS with {{param.code}}, for both hosts' redirects
{{#hard}}
check '/.well-known goes to solver, over HTTP only' has_exception
check 'Only the payment host adds {{param.header.name}}' only_pay_has_header
{{/hard}}
guard 'All routes are in the namespace {{param.ns}}' saying 'There are routes in: \([.items[].metadata.namespace] | unique | words)' \
  satisfies httproutes 'all(.items[]; .metadata.namespace == "{{param.ns}}")' -A
