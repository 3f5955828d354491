. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
host={{param.ns}}.example.org
address=$(field service/ingress-nginx-controller .spec.clusterIP -n ingress-nginx 2>/dev/null)
# gives ANSWER PATH [CURL FLAGS]
gives() { prints "^$1\$" curl -s -m 1 -H "Host: $host" "http://$address$2" "${@:3}"; }
# redirects STATUS LOCATION HOST PATH
redirects() {
  local answer
  answer=$(curl -si -m 1 -H "Host: $3" "http://$address$4" | tr -d '\r')
  grep -Eq "^HTTP/[0-9.]+ $1" <<< "$answer" && grep -Eiq "^location: $2\$" <<< "$answer"
}
stripped() { gives 'catalog /items/4' {{param.prefix}}/items/4 && gives 'catalog /' {{param.prefix}} && gives 'catalog /a' {{param.prefix}}/a; }
others() { gives 'pages /visit/hours' /visit/hours && gives 'pages {{param.prefix}}-help' {{param.prefix}}-help; }
start_page() { redirects '30[1278]' "(http://$host)?/welcome" $host / && gives 'pages /welcome' /welcome; }
moved() {
  local path
  for path in / /rooms/2; do redirects {{param.redirect.code}} http://$host/moved old.example.org $path || return; done
}
{{#hard}}
preview() {
  gives 'pages-next /visit' /visit -H 'X-Preview: on' && gives 'pages /visit' /visit -H 'X-Preview: off' &&
    gives 'catalog /a' {{param.prefix}}/a -H 'X-Preview: on' && gives 'pages /visit' /visit &&
    satisfies ingresses 'all(.items[].metadata.annotations."nginx.ingress.kubernetes.io/canary-weight"; (. // "0") == "0")' $ns
}
{{/hard}}
check 'catalog gets {{param.prefix}} without the prefix' stripped
check 'pages gets the other paths unchanged' others
check '/ is redirected to /welcome' start_page
check 'The former host is redirected with status {{param.redirect.code}}' moved
{{#hard}}
check 'Only requests with the header go to pages-next' preview
{{/hard}}
