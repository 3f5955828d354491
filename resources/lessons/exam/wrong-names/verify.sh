. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
# reaches DEPLOYMENT [FILTER OF ITS POD SPEC]
reaches() {
  satisfies deployment/$1 ".spec.template.spec | .hostAliases == null and (${2:-true})
    and (.containers[0].env | tostring | test(\"[0-9]+[.][0-9]+[.][0-9]+\") | not)" $ns &&
    prints '^fares$' timeout 2 kubectl exec "$(pods_of $1 $ns | head -1)" $ns -- sh -c 'wget -q -T 1 -O - $URL'
}
untouched() {
  local name
  for name in search booking refund{{#hard}} probe legacy{{/hard}}; do
    unchanged deployment/$name '.spec.template.spec.containers[0].env' $ns || return
  done
  unchanged service/fares .spec -n core && unchanged configmap/coredns .data -n kube-system
}
check 'quote reaches fares' reaches quote
check 'search reaches fares' reaches search '.dnsPolicy != "None"'
check 'booking reaches fares' reaches booking
check 'refund reaches fares' reaches refund
{{#hard}}
check 'probe reaches fares from the network of its node' reaches probe '.hostNetwork and .dnsPolicy != "None"'
check 'legacy reaches fares by the short name' reaches legacy
{{/hard}}
guard 'The other URLs, fares and the cluster DNS are unchanged' untouched
guard 'No Service was added' satisfies services '[.items[].metadata.name] - ["tariffs"] == []' $ns
