. /opt/orrery/workloads.sh
headless() {
  field service/store .kind || found 'There is no Service `store` yet' || return
  conforms service/store 'must(.spec.clusterIP == "None";
    "has the cluster IP \(.spec.clusterIP). That field cannot change, so delete the Service, and create it with --clusterip=None")'
}
reaches() { saying "Pod \`$1\` gets no answer from $2.store" prints PONG in_redis "$1" -h "$2.store" ping; }
both_reached() {
  headless && store 'want(.spec.serviceName; "store")' || return
  [ -n "$(endpoints_of store)" ] || found "Service \`store\` selects no ready pod. Its selector is $(field service/store .spec.selector | tr -d '{}"')" || return
  reaches store-0 store-1 && reaches store-1 store-0
}
check 'Service store is headless' headless
check 'Redis answers at store-0.store and store-1.store' both_reached
guard 'Each pod has its own 100Mi claim at /data' store_has_claims
guard 'A replacement finds its data' store_keeps_data
