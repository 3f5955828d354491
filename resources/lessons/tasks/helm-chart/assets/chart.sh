. /opt/orrery/lesson.sh

# objects RELEASE [HELM FLAGS]: prints the rendered objects, keyed by kind.
objects() { helm template "$1" /root/greeter "${@:2}" | yq -o json -I0 | jq -s 'map(select(.) | {(.kind): .}) | add'; }

# renders [HELM FLAGS]: names the file that Helm stumbles over.
renders() {
  local error file advice='Check its braces and its indentation'
  error=$(helm template one /root/greeter "$@" 2>&1 >/dev/null) && return
  file=$(grep -Eo -m1 '(templates/[A-Za-z_.-]+|values\.yaml|Chart\.yaml)' <<< "$error" | head -1)
  case $error in
    *'function "'*'not defined'*) advice='A name such as `.Values` or `.Release` starts with a dot, and a function is in lower case' ;;
    *'nil pointer'*) advice='Write `.Values` and `.Release.Name` with these capital letters' ;;
    *'invalid value; expected string'* | *'wrong type for value'*) advice='A function got a value that does not exist. Compare its key with `values.yaml`' ;;
  esac
  found "Helm cannot render \`${file:-greeter}\`. $advice. \`helm template demo greeter\` shows the error"
}

# chart_conforms SUBJECT CONDITIONS [HELM FLAGS]: judges the objects of a release named one.
chart_conforms() { renders "${@:3}" && json_conforms "$1" "$2" "$(objects one "${@:3}")"; }

named() {
  chart_conforms 'For a release `one`,' '
    (("Deployment", "Service") as $kind | must(.[$kind].metadata.name == "one";
      "the \($kind) is named `\(.[$kind].metadata.name)`. Use `{{ .Release.Name }}` in `templates/\($kind | ascii_downcase).yaml`, and save")),
    (.ConfigMap.metadata.name as $name | must($name | startswith("one");
        "the ConfigMap is named `\($name)`. Use `{{ .Release.Name }}` in `templates/configmap.yaml`, and save"),
      must(.Deployment.spec.template.spec | any(..; . == $name);
        "the pods do not use the ConfigMap `\($name)`. Change the name under `configMapRef` in `templates/deployment.yaml`"))'
}

separate() {
  renders && json_conforms 'For a release `one`,' '. as [$one, $two]
    | def selects($release): . as $selector | length > 0 and all(keys[]; $selector[.] == $release.Deployment.spec.template.metadata.labels[.]);
    (["Service", $one.Service.spec.selector], ["Deployment", ($one.Deployment.spec.selector | .matchLabels
      + ([.matchExpressions[]? | select(.operator == "In" and (.values | length) == 1) | {(.key): .values[0]}] | add))]) as [$kind, $selector]
    | "the \($kind) selects `\($selector // {} | to_entries | map("\(.key)=\(.value)") | join(","))`" as $selects | $selector
    | must(selects($one); "\($selects), which its pods do not have. Use `{{ .Release.Name }}` in the labels and in both selectors"),
      must(selects($two) | not; "\($selects), which matches the pods of other releases too. Use `{{ .Release.Name }}` in the labels and in both selectors")' \
    "[$(objects one), $(objects two)]"
}

has_replicas() {
  chart_conforms 'With `--set replicas=4`, the Deployment' '.Deployment.spec.replicas | must(. == 4;
      "has `replicas: \(tojson)`. Write `replicas: {{ .Values.replicas }}` in `templates/deployment.yaml`, and save")' --set replicas=4
}
has_default_replicas() {
  has_replicas && chart_conforms 'Without `--set`, the Deployment' '.Deployment.spec.replicas | must(. == 1;
      "has `replicas: \(tojson)`. Add the line `replicas: 1` to `greeter/values.yaml`")'
}
