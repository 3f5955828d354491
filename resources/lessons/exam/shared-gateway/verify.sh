. /opt/orrery/lesson.sh
host={{param.host}}
address=$(field gateway/public '.status.addresses[0].value' -n edge 2>/dev/null)
has_address() { [ -n "$address" ] || found 'There is no Gateway public with an address in the namespace edge'; }
https() { has_address && curl -sk -m 1 --resolve "$host:443:$address" "https://$host$1" "${@:2}"; }
uses_certificate() {
  satisfies gateway/public 'any(.spec.listeners[].tls.certificateRefs[]?; .namespace == "certificates")' -n edge &&
    has_address && curl -s -m 1 --cacert /opt/orrery/site.crt --resolve "$host:443:$address" "https://$host/" &&
    satisfies referencegrants 'all(.items[].spec.to[]; .name == "site-tls")' -n certificates
}
redirects() {
  has_address || return
  for path in /page /api/seats; do
    prints "^{{param.code}} https://$host(:443)?$path\$" \
      curl -s -m 1 -o /dev/null -w '%{http_code} %{redirect_url}' -H "Host: $host" "http://$address$path" || return
  done
}
api_is_rewritten() { prints '^api /seats$' https /api/seats && not prints '^api' https /apiary; }
pages_are_split() {
  prints '^site /page$' https /page &&
    prints '^preview /page' https '{{param.preview.path}}' -H '{{param.preview.header}}'
}
check 'The Gateway has both listeners, open to the labelled namespaces only' satisfies gateway/public '.spec.listeners
  | (map([.port, .protocol]) | sort) == [[80, "HTTP"], [443, "HTTPS"]] and all(.[]; .hostname == "{{param.host}}"
    and (.allowedRoutes.namespaces | .from == "Selector" and (.selector | .matchLabels == {expose: "public"}
      or .matchExpressions == [{key: "expose", operator: "In", values: ["public"]}])))' -n edge
check 'It presents site-tls, and may use no other Secret' uses_certificate
check 'HTTP redirects to HTTPS with {{param.code}}' redirects
check '/api goes to api, without the prefix' api_is_rewritten
{{#hard}}
check 'Other requests go to site or preview' pages_are_split
{{/hard}}
