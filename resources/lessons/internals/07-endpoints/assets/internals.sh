# new_pods LABELS NAME...: ready pods, and no others.
new_pods() {
  local name
  kubectl delete pods --all
  for name in "${@:2}"; do kubectl run "$name" --image=nginx --labels="$1"; done
  kubectl wait --for=condition=Ready pods --all --timeout=120s
  sleep 3
}

has_rules() {
  local count
  count=$(iptables-save | grep default/web | grep -c DNAT)
  [ "$count" = "$1" ] || found "Endpoints in the rules of controlplane: $count"
}
