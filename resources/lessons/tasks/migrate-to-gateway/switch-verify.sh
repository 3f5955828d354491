. /opt/orrery/lesson.sh
address=$(field gateway/shop '.status.addresses[0].value')
log=$(kubectl logs customers --request-timeout=3s)
moved() {
  for n in 1 2 3; do
    [ "$(grep "^customer $n uses" <<< "$log" | tail -1)" = "customer $n uses $address" ] || return 1
  done
}
check 'All three customers use the Gateway' moved
check 'No Ingress is left' satisfies ingresses '.items == []'
guard 'No customer has lost a request' not prints LOST echo "$log"
guard 'The pod customers has not been replaced' unchanged pod/customers .metadata.uid
