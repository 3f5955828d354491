. /opt/orrery/lesson.sh
ns={{param.ns}}
pod=$(field pods '.items[0].status.podIP' -l app=quotes -n $ns 2>/dev/null)
# request NAMESPACE POD ADDRESS
request() { timeout 4 kubectl -n "$1" exec "$2" -- wget -q -T 1 -O - "http://$3" 2>&1; }
has_endpoints() {
  satisfies service/quotes 'any(.spec.ports[]; .port == 80 and .protocol == "TCP")' -n $ns &&
    satisfies endpointslices '[.items[] | select(any(.ports[]?; .port == 8080 and .protocol == "TCP"))
      | .endpoints[] | select(.conditions.ready)] | length == 2' -l kubernetes.io/service-name=quotes -n $ns
}
admits_only_client() {
  prints ^quotes- request portal client "$pod:8080" && prints 'timed out' request portal client "$pod:9100" &&
    prints 'timed out' request portal guest "$pod:8080" && prints 'timed out' request default client "$pod:8080"
}
# A proxy that works has seen the Service, whatever its ports are.
proxies_work() {
  local address
  address=$(field service/quotes .spec.clusterIP -n $ns) && equals 2 daemonset/kube-proxy .status.numberReady \
    -n kube-system && for node in controlplane node01; do
    prints "$address" ssh $node 'iptables-save; nft list ruleset; ipvsadm -Ln' || return
  done
}
untouched() {
  unchanged deployment/quotes .spec.template.spec -n $ns && unchanged namespace/portal .metadata.labels &&
    unchanged pod/client .metadata.labels -n portal
}
check 'The Service sends TCP port 80 to both replicas' has_endpoints
check 'The policy admits the client on port 8080, and nothing else' admits_only_client
{{#hard}}
check 'kube-proxy works on every node' proxies_work
{{/hard}}
check 'The client gets an answer from the Service' prints ^quotes- request portal client quotes.$ns
guard 'The Deployment and the labels are unchanged' untouched
