. /opt/orrery/lesson.sh
answers() { curl -fsS -m 1 "http://$1/"; }
only_listening_pods_are_ready() {
  local addresses address
  addresses=$(field endpointslices '.items[*].endpoints[?(@.conditions.ready==true)].addresses[0]' \
    -l kubernetes.io/service-name=web)
  [ -n "$addresses" ] || found 'Service web has no ready endpoints' || return
  for address in $addresses; do
    answers "$address" || found 'A pod counts as ready although it does not answer yet' || return
  done
}
outlives() {
  [ -n "$address" ] || found 'The rollout of web has not finished' || return
  answers "$address" || found 'Three seconds after its deletion, a pod no longer answers'
}
if kubectl rollout status deployment/web --timeout=45s >/dev/null 2>&1; then
  pod=$(pods_of web | head -1)
  address=$(field "pod/$pod" .status.podIP)
  kubectl delete "pod/$pod" --wait=false >/dev/null 2>&1
  sleep 3
fi
check 'A deleted pod answers for 3 more seconds' outlives
check 'The Service sends requests only to pods that listen' only_listening_pods_are_ready
guard 'web has at least 3 replicas' satisfies deployment/web '.spec.replicas >= 3'
