. /opt/orrery/lesson.sh

# in_file KIND CONDITIONS: the object of this kind in agents.yaml meets the conditions.
in_file() {
  local json
  [ -f agents.yaml ] || found 'There is no file `/root/agents.yaml`. Restart the lesson to get it back' || return
  json=$(yq -o json . agents.yaml) ||
    found '`agents.yaml` is not valid YAML. Indent with spaces, and start fields of the same object in the same column' || return
  json_conforms "The $1 in \`agents.yaml\`" "$2" "$(jq -s --arg kind "$1" 'map(select(.kind == $kind))[0]' <<< "$json")"
}

# accepted KIND NAME: the API server accepts this object of the file, whatever it says of the other.
accepted() {
  local answer unknown='unknown field "([^"]+)"'
  answer=$(yq -o json . agents.yaml | jq --arg kind "$1" 'select(.kind == $kind)' | kubectl apply --dry-run=server -o name -f - 2>&1) &&
    { in_file "$1" "must(.metadata.name == \"$2\"; \"has the name \`\(.metadata.name)\`. Change it back to \`$2\`\")"; return; }
  if [[ $answer =~ $unknown ]]; then
    found "The $1 in \`agents.yaml\` has the unknown field \`${BASH_REMATCH[1]}\`. Check its spelling and its indentation"
  else
    found "The API server refuses the $1 in \`agents.yaml\`. Run \`kubectl apply -f agents.yaml\`, and read its error and the hint below it"
  fi
}

# has_version KIND VERSION
has_version() {
  in_file "$1" "must(.apiVersion == \"$2\";
    \"has the \`apiVersion\` \`\(.apiVersion)\`. Change it to the version that \`kubectl api-resources\` lists for this kind\")"
}

cronjob_valid() { has_version CronJob batch/v1 && accepted CronJob cleanup; }

daemonset_valid() {
  has_version DaemonSet apps/v1 && in_file DaemonSet '
    must(.spec.selector or ([.. | objects | select(has("selector"))] == []);
      "has `selector` in the wrong place. Start it in the same column as `template`"),
    must(.spec.selector; "has no `spec.selector`, which `apps/v1` requires. Add it above `template`"),
    (.spec | must(.selector | has("matchLabels") or has("matchExpressions");
      "has no `matchLabels` in its `selector`. Indent `matchLabels` below `selector`, and the label below that"),
      (.template.metadata.labels as $labels | .selector.matchLabels // {} | must(all(to_entries[]; $labels[.key] == .value);
        "selects \(shown), but its template has the labels \($labels | shown). Make the selector the same")))' &&
    accepted DaemonSet agent
}

# created KIND NAME
created() {
  kubectl get "$1/$2" || found "There is no $1 \`$2\` yet. When the file is right, run \`kubectl apply -f agents.yaml\`"
}

cronjob_kept() {
  created CronJob cleanup && conforms cronjob/cleanup '.spec |
    must(.schedule == "0 4 * * *"; "has the `schedule` `\(.schedule)`. Change it back to `0 4 * * *`"),
    must(.timeZone // "UTC" | endswith("UTC"); "has the `timeZone` `\(.timeZone)`, which changes when it runs. Remove that field"),
    must(.suspend | not; "has `suspend: true`, so it never runs. Remove that field"),
    (.jobTemplate.spec.template.spec.containers[0] |
      must(.image | test("(^|/)busybox(:|$)"); "has the `image` `\(.image)`. Change it back to `busybox`"),
      must(.command + .args == ["echo", "cleaned"]; "runs \(.command + .args | shown). Change its `command` back to `[echo, cleaned]`"))'
}

runs_nginx() {
  created DaemonSet agent && conforms daemonset/agent 'main |
    must(.image | test("(^|/)nginx(:latest)?$"); "has the `image` `\(.image)`. Change it back to `nginx`"),
    must(.command + .args == null; "runs \(.command + .args | shown). Remove its `command` and `args`")'
}

taint_kept() {
  saying 'The taints of node `controlplane` have changed. Remove any that you added, and restore its own with `kubectl taint node controlplane node-role.kubernetes.io/control-plane:NoSchedule`' \
    unchanged node/controlplane .spec.taints
}
