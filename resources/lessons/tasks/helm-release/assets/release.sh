. /opt/orrery/lesson.sh
own=(-n site -l app.kubernetes.io/instance=web)
history=$(helm -n site history web -o json 2>/dev/null)

installed() {
  [ -z "$history" ] || return 0
  local other
  other=$(helm list -A -o json | jq -r 'first(.[] | select(.chart | startswith("nginx-"))) | "\(.name) \(.namespace)"')
  [ -z "$other" ] || found "Release \`${other% *}\` is in the namespace \`${other#* }\`, but the task needs \`web\` in \`site\`. Run \`helm uninstall ${other% *} -n ${other#* }\`, and install again" || return
  ! kubectl -n site get deployment web-nginx ||
    found 'Deployment `web-nginx` belongs to no release. Run `kubectl delete namespace site`, and then use `helm install`' || return
  found 'The namespace `site` has no release `web` yet. Create it with `helm install`'
}

# deployed VERSION ADVICE: the latest revision has that version of the chart.
deployed() {
  installed && json_conforms 'Release `web`' 'last | must(.chart == "nginx-'"$1"'"; "has the chart `\(.chart)` in revision \(.revision). '"$2"'"),
    must(.status == "deployed"; "has the status `\(.status)` in revision \(.revision). Correct your command, and run it again")' "$history"
}

# has_values REPLICAS ADVICE: ADVICE is for the type of the Service.
has_values() {
  installed && json_conforms 'Release `web`' '
    def given($key; $value): if $value then "has `\($key)=\($value)`" else "has no value `\($key)`" end
      + ((keys - ["replicaCount", "service", "image"])[0] as $other | if $other and ($value | not) then ", but a value `\($other)`" else "" end);
    must((.replicaCount | tonumber) == '"$1"'; given("replicaCount"; .replicaCount) + ". Run `helm upgrade` with `--set replicaCount='"$1"'`, the version and the other values"),
    must(.service.type == "NodePort"; given("service.type"; one(.service.type)) + ". '"$2"'")' \
    "$(helm -n site get values web -o json | jq '. // {}')"
}

# running IMAGE REPLICAS
running() {
  installed || return
  local name
  name=$(kubectl get deployments -o name "${own[@]}")
  [ -n "$name" ] || found 'Release `web` has no Deployment. Run `helm upgrade` to create it again' || return
  conforms "$name" "want(main.image; \"$1\")" -n site && rolled_out "$name" "$2" -n site
}

node_port() {
  installed && saying 'Service `web-nginx` has the type `\([.items[].spec.type] | words)`. The value `service.type` sets it' \
    equals NodePort services '.items[*].spec.type' "${own[@]}"
}
