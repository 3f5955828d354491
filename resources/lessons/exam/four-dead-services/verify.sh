. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
works() { backs $1 $1 $ns && prints "^$1\$" timeout 3 kubectl exec client $ns -- wget -q -T 1 -O - "http://$1"; }
only_live() { [ "$(endpoints_of prices $ns)" = "$(pods_of prices $ns)" ] && works prices; }
{{#hard}}
published() {
  works receipts && prints '^receipts$' curl -s -m 1 http://controlplane:30480 &&
    satisfies service/demo '.spec.ports[0].nodePort > 0' -n default
}
{{/hard}}
untouched() {
  local name
  for name in menu basket prices prices-test stock{{#hard}} receipts{{/hard}}; do
    unchanged deployment/$name '.spec.replicas} {.spec.template.spec} {.spec.template.metadata.labels' $ns || return
  done
}
check 'menu answers' works menu
check 'basket answers' works basket
check 'prices answers from its own pods only' only_live
check 'stock answers' works stock
{{#hard}}
check 'receipts answers, also on its node port' published
{{/hard}}
guard 'The Deployments are unchanged' untouched
