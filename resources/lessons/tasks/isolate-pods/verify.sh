. /opt/orrery/lesson.sh
api=$(field pod/api .status.podIP -n backend)
status=$(field pod/status .status.podIP -n backend)
reaches() { kubectl -n "$1" exec "$2" -- curl -fsS -m 1 "http://$3"; }
outcome() { reaches "$@" 2>&1; }
times_out() { saying "The request from $1/$2 is not blocked" prints '\(28\)' outcome "$@"; }
labels_of() { kubectl get "$@" --no-headers --show-labels | awk '{ printf "%s,", $NF }'; }
# The three clients cannot show what a rule would do for other pods, namespaces and ports, so read the rules too.
admits_nothing_else() {
  satisfies networkpolicies '
    def selects($labels): (.matchLabels // {} | to_entries | all($labels[.key] == .value))
      and all(.matchExpressions[]?; $labels[.key] as $value | (.values // [] | any(. == $value)) as $listed
        | {In: $listed, NotIn: ($listed | not), Exists: ($value != null), DoesNotExist: ($value == null)}[.operator]);
    def labels: [(.matchLabels // {} | to_entries[] | "\(.key)=\(.value)"),
      (.matchExpressions[]? | if .operator == "In" then "\(.key)=\(.values[])" else select(.operator == "Exists").key end)];
    def among($list): labels - ($list | split(",") | . + map(split("=")[0])) == [];
    def needs($key): selects({}) or selects({($key): "other"}) | not;
    [.items[].spec | select(.podSelector | selects('"$(field pod/api .metadata.labels -n backend)"')).ingress[]?]
    | length > 0 and all(
      (.ports // [{}] | all((.port == 80 or .port == "http") and (.endPort // 80) == 80))
      and (.from // [{}] | all((.podSelector | needs("role") and among("role=frontend"))
        and (.namespaceSelector | needs("kubernetes.io/metadata.name") and among("'"$(labels_of namespace shop)"'")))))
  ' -n backend
}
check 'shop/frontend reaches port 80 of api' reaches shop frontend "$api"
check 'It times out on port 9090' times_out shop frontend "$api:9090"
check 'shop/batch times out' times_out shop batch "$api"
check 'default/frontend times out' times_out default frontend "$api"
check 'The rules admit no other pod, namespace or port' \
  saying 'No rule lets anything in to api, or one is open to more pods, namespaces or ports' admits_nothing_else
guard 'status stays open to default/frontend' reaches default frontend "$status"
guard 'status stays open to shop/batch' reaches shop batch "$status"
for namespace in shop default; do
  guard "$namespace/frontend keeps its labels" unchanged pod/frontend .metadata.labels -n $namespace
done
