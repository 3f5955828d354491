. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
# reaches DEPLOYMENT
reaches() {
  # dnsPolicy None needs the address of a DNS server.
  saying "The pod template of $1 has a fixed IP address" satisfies deployment/$1 '.spec.template.spec
    | .hostAliases == null and .dnsPolicy != "None" and (.containers[0].env | tostring | test("[0-9]+[.][0-9]+[.][0-9]+") | not)' $ns &&
    saying "$1 gets no answer from fares" \
      prints '^fares$' timeout 2 kubectl exec "$(pods_of $1 $ns | head -1)" $ns -- sh -c 'wget -q -T 1 -O - $URL'
}
quote() {
  saying 'quote still has its URL' not unchanged deployment/quote '.spec.template.spec.containers[0].env' $ns && reaches quote
}
booking() {
  saying 'tariffs is not an alias of fares in core' \
    prints '^fares\.core\.svc\.cluster\.local\.?$' field service/tariffs .spec.externalName $ns && reaches booking
}
{{#hard}}
probe() { saying "probe is not on its node's network" equals true deployment/probe .spec.template.spec.hostNetwork $ns && reaches probe; }
legacy() {
  reaches legacy && saying 'Other pods resolve the short name too' satisfies deployments 'all(.items[] | select(.metadata.name != "legacy")
    | .spec.template.spec.dnsConfig.searches[]?; startswith("core.svc.") | not)' $ns
}
{{/hard}}
untouched() {
  local name
  for name in search booking refund{{#hard}} probe legacy{{/hard}}; do
    unchanged deployment/$name '.spec.template.spec.containers[0].env' $ns || return
  done
  unchanged service/fares .spec -n core && unchanged configmap/coredns .data -n kube-system
}
check 'quote reaches fares' quote
check 'search reaches fares' reaches search
check 'booking reaches fares' booking
check 'refund reaches fares' reaches refund
{{#hard}}
check 'probe reaches fares from the network of its node' probe
check 'legacy reaches fares by the short name' legacy
{{/hard}}
guard 'The other URLs, fares and the cluster DNS are unchanged' untouched
guard 'No Service was added' satisfies services '[.items[].metadata | select(.namespace | IN("{{param.ns}}", "core"))
  | "\(.namespace)/\(.name)"] - ["{{param.ns}}/tariffs", "core/fares"] == []' -A
