. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
address=$(field service/ingress-nginx-controller .spec.clusterIP -n ingress-nginx 2>/dev/null)
request() { curl -s -m 1 --resolve "{{param.host}}:80:$address" --resolve "{{param.host}}:443:$address" "$@"; }
# goes PATH BACKEND [CURL FLAGS]
goes() { prints "^$2 $1\$" request -k "https://{{param.host}}$1" "${@:3}"; }
site() { goes / web && goes /shows/12 web; }
assets() { goes /static assets && goes /static/css/main.css assets; }
{{#hard}}
office() {
  goes /office/sales office -u clerk:matinee && goes / web &&
    prints 401 request -k -o /dev/null -w '%{http_code}' https://{{param.host}}/office &&
    prints 401 request -k -o /dev/null -w '%{http_code}' -u clerk:guess https://{{param.host}}/office/sales
}
{{/hard}}
untouched() {
  local name
  for name in web assets{{#hard}} office{{/hard}}; do unchanged service/$name .spec $ns || return; done
  unchanged ingressclass/nginx '.spec} {.metadata.annotations.ingressclass\.kubernetes\.io/is-default-class' &&
    unchanged deployment/ingress-nginx-controller .spec.template.spec -n ingress-nginx &&
    unchanged configmap/ingress-nginx-controller .data -n ingress-nginx
}
check 'web answers the site' site
check 'assets answers /static and the paths below it' assets
check 'The host presents its certificate' saying 'It presents another certificate, or none' \
  request --cacert /opt/orrery/site.crt https://{{param.host}}/
check 'HTTP is redirected to HTTPS' prints '^[Ll]ocation: https://{{param.host}}/shows' request -i http://{{param.host}}/shows
{{#hard}}
check 'Only /office asks for the password' office
{{/hard}}
guard 'The Services, the controller and its IngressClass are unchanged' untouched
