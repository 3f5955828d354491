. /opt/orrery/lesson.sh
# renders FILTER RELEASE [HELM FLAGS]: the filter is true of the rendered objects, which are keyed by kind.
objects() { helm template "$1" /root/greeter "${@:2}" | yq -o json -I0 | jq -s 'map(select(.) | {(.kind): .}) | add'; }
renders() { objects "${@:2}" | jq -e "$1"; }
separate() {
  jq -en --argjson one "$(objects one)" --argjson two "$(objects two)" '
    def selects($release): . as $selector | length > 0 and
      all(keys[]; $selector[.] == $release.Deployment.spec.template.metadata.labels[.]);
    [$one.Service.spec.selector, $one.Deployment.spec.selector.matchLabels] | all(selects($one) and (selects($two)
      | not))'
}
check "The objects have the release's name" \
  renders '.Deployment.metadata.name == "one" and .Service.metadata.name == "one"
  and (.ConfigMap.metadata.name | startswith("one"))
  and (.ConfigMap.metadata.name as $name | .Deployment.spec.template.spec | any(..; . == $name))' one
check 'Each release selects only its own pods' separate
has_replicas() {
  renders '.Deployment.spec.replicas == 1' one && renders '.Deployment.spec.replicas == 4' one --set replicas=4
}
check 'replicas sets the count, and defaults to 1' has_replicas
has_message() {
  renders '.ConfigMap.data.MESSAGE | rtrimstr("\n") == "Hello"' one &&
    renders '.ConfigMap.data.MESSAGE
      | rtrimstr("\n") == "Note: \"closed\" #1"' one --set-string 'message=Note: "closed" #1'
}
check 'message sets the text, even with a colon or quotes, and defaults to Hello' has_message
