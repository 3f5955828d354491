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
since=$(sed 's/^/--since-time=/' /opt/orrery/continued-at 2>/dev/null)
guard 'No customer has lost a request' saying 'The log of the pod customers has a line with LOST' \
  not prints LOST kubectl logs customers $since --request-timeout=3s
guard 'The pod customers has not been replaced' unchanged pod/customers .metadata.uid
