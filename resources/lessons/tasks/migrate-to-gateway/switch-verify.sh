. /opt/orrery/lesson.sh
address=$(field gateway/shop '.status.addresses[0].value')
log=$(kubectl logs customers --request-timeout=3s)
moved() {
  for n in 1 2 3; do
    [ "$(grep "^customer $n uses" <<< "$log" | tail -1)" = "customer $n uses $address" ] ||
      found "Customer $n does not use the address of the Gateway" || return
  done
}
check 'All three customers use the Gateway' moved
check 'No Ingress is left' saying 'Still there: \([.items[].metadata.name] | words)' \
  satisfies ingresses '.items == []'
guard 'No customer has lost a request' saying 'The log of the pod customers has a line with LOST' \
  not prints LOST echo "$log"
guard 'The pod customers has not been replaced' unchanged pod/customers .metadata.uid
