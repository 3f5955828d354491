. /opt/orrery/lesson.sh
api=$(field pod/api .status.podIP -n backend)
status=$(field pod/status .status.podIP -n backend)
reaches() { kubectl -n "$1" exec "$2" -- curl -fsS -m 1 "http://$3"; }
outcome() { reaches "$@" 2>&1; }
labels_of() { kubectl get "$@" --no-headers --show-labels | awk '{ printf "%s,", $NF }'; }

# blocked NAMESPACE POD PORT ADVICE
blocked() { [[ $(outcome "$1" "$2" "$api:$3") == *'(28)'* ]] || found "Pod $2 in $1 still reaches port $3 of api. $4"; }

# rules_meet CONDITIONS: conditions on each ingress rule that applies to api. The three clients cannot show what a rule
# would do for other pods, namespaces and ports.
rules_meet() {
  conforms networkpolicies '
    def selects($labels): (.matchLabels // {} | to_entries | all($labels[.key] == .value))
      and all(.matchExpressions[]?; $labels[.key] as $value | (.values // [] | any(. == $value)) as $listed
        | {In: $listed, NotIn: ($listed | not), Exists: ($value != null), DoesNotExist: ($value == null)}[.operator]);
    def labels: [(.matchLabels // {} | to_entries[] | "\(.key)=\(.value)"),
      (.matchExpressions[]? | if .operator == "In" then "\(.key)=\(.values[])" else select(.operator == "Exists").key end)];
    def among($list): labels - ($list | split(",") | . + map(split("=")[0])) == [];
    def needs($key): selects({}) or selects({($key): "other"}) | not;
    [.items[].spec | select(.podSelector | selects('"$(field pod/api .metadata.labels -n backend)"')).ingress[]?]
    | must(length > 0; "has no policy with an ingress rule for api yet. Add the rule to policy.yaml, and apply the file"), (.[] | '"$1"')' -n backend
}

admits_only_frontends() {
  rules_meet 'must(.from; "has a policy with a rule without from, which admits every client. Only the first field of a rule has a dash"), (.from[]?
    | must(.podSelector and .namespaceSelector; "has a policy in which an entry of from has only \(keys[0]). Put both selectors after one dash"),
      (.podSelector | must(needs("role") and among("role=frontend"); "has a policy with a rule for the pods with \(.matchLabels // .matchExpressions | shown). Admit only role: frontend")),
      (.namespaceSelector | must(needs("kubernetes.io/metadata.name") and among("'"$(labels_of namespace shop)"'");
        "has a policy with a rule for the namespaces with \(.matchLabels // .matchExpressions | shown). Admit only kubernetes.io/metadata.name: shop")))'
}
frontend_gets_in() { reaches shop frontend "$api" || found 'No rule lets pod frontend in shop reach port 80 of api'; }
others_are_blocked() {
  blocked shop batch 80 'It does not have the label role=frontend' && blocked default frontend 80 'It is not in the namespace shop'
}

status_is_open() {
  reaches default frontend "$status" && reaches shop batch "$status" ||
    found 'A policy selects the pod status too. An empty podSelector selects every pod, so name the label run: api'
}
guard_the_rest() {
  guard 'status stays open to all' status_is_open
  for namespace in shop default; do
    guard "$namespace/frontend keeps its labels" unchanged pod/frontend .metadata.labels -n $namespace
  done
}
