. /opt/orrery/lesson.sh
# renders FILTER RELEASE [HELM FLAGS]: the filter is true of the rendered objects, which are keyed by kind.
objects() { helm template "$1" /root/greeter "${@:2}" | yq -o json -I0 | jq -s 'map(select(.) | {(.kind): .}) | add'; }
renders() { objects "${@:2}" | jq -e "$1"; }
# showing TEMPLATE FILTER RELEASE [HELM FLAGS]: like renders, and says what the jq string template gives.
showing() {
  local error
  renders "${@:2}" && return
  if error=$(helm template "$3" /root/greeter "${@:4}" 2>&1 >/dev/null); then
    found "$(objects "${@:3}" | jq -r "\"$1\"")"
  else found "helm template fails: $error"; fi
}
separate() {
  jq -en --argjson one "$(objects one)" --argjson two "$(objects two)" '
    def selects($release): . as $selector | length > 0 and
      all(keys[]; $selector[.] == $release.Deployment.spec.template.metadata.labels[.]);
    [$one.Service.spec.selector, ($one.Deployment.spec.selector | .matchLabels
      + ([.matchExpressions[]? | select(.operator == "In" and (.values | length) == 1) | {(.key): .values[0]}] | add))]
    | all(selects($one) and (selects($two)
      | not))'
}
check "The objects have the release's name" \
  showing 'The release one has the Deployment \(.Deployment.metadata.name), the Service \(.Service.metadata.name
    ) and the ConfigMap \(.ConfigMap.metadata.name). Its pods use the ConfigMap \(
    [.Deployment | .. | objects | .configMapRef // .configMapKeyRef // .configMap | .name // empty][0])' \
  '.Deployment.metadata.name == "one" and .Service.metadata.name == "one"
  and (.ConfigMap.metadata.name | startswith("one"))
  and (.ConfigMap.metadata.name as $name | .Deployment.spec.template.spec | any(..; . == $name))' one
check 'Each release selects only its own pods' \
  saying 'A selector of the release one misses its own pods, or also matches those of the release two' separate
has_replicas() {
  showing 'By default, replicas is \(.Deployment.spec.replicas)' '.Deployment.spec.replicas == 1' one &&
    showing 'With replicas=4, the Deployment has \(.Deployment.spec.replicas)' \
      '.Deployment.spec.replicas == 4' one --set replicas=4
}
check 'replicas sets the count, and defaults to 1' has_replicas
has_message() {
  showing 'By default, MESSAGE is \(.ConfigMap.data.MESSAGE | tojson)' \
    '.ConfigMap.data.MESSAGE | rtrimstr("\n") == "Hello"' one &&
    showing 'With a colon and quotes in the message, MESSAGE is \(.ConfigMap.data.MESSAGE | tojson)' \
      '.ConfigMap.data.MESSAGE
      | rtrimstr("\n") == "Note: it\u0027s \"closed\" #1"' one --set-string "message=Note: it's \"closed\" #1"
}
check 'message sets the text, even with a colon or quotes, and defaults to Hello' has_message
