. /opt/orrery/migration.sh
switched() {
  local service
  moved && return
  service=$(field services '.items[0].metadata.name' -n gateway-system -l gateway.networking.k8s.io/gateway-name=shop)
  conforms service/shop-dns '.spec.externalName | must(rtrimstr(".") == "'"$service"'.gateway-system.svc.cluster.local";
    "has externalName \(.). The Gateway has the Service '"$service"' in gateway-system")' && moved
}
check 'All three customers use the Gateway' switched
guard 'No customer has lost a request' nothing_lost
guard 'The pod customers has not been replaced' unchanged pod/customers .metadata.uid
