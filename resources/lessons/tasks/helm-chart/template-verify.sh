. /opt/orrery/chart.sh
has_message() {
  chart_conforms 'With `--set message=Hi`, the ConfigMap' '.ConfigMap.data.MESSAGE | must(rtrimstr("\n") == "Hi";
    "has `MESSAGE: \(tojson)`. Use `.Values.message` in `templates/configmap.yaml`, and save")' --set message=Hi
}
quoted() {
  local text="Note: it's \"closed\" #1"
  has_message || return
  objects one --set-string "message=$text" | jq -e --arg text "$text" '.ConfigMap.data.MESSAGE | rtrimstr("\n") == $text' ||
    found 'A message with a colon and quotes breaks `MESSAGE` in `templates/configmap.yaml`. Add `| quote` inside the braces, and write no quotes around them'
}
has_default() {
  has_message && chart_conforms 'Without `--set`, the ConfigMap' '.ConfigMap.data.MESSAGE | must(rtrimstr("\n") == "Hello";
    "has `MESSAGE: \(tojson)`. Add the line `message: Hello` to `greeter/values.yaml`")'
}
check 'The value message sets any text' quoted
check 'Its default is Hello' has_default
guard "The objects have the release's name" named
guard 'Each release selects only its own pods' separate
guard 'The value replicas still works' has_default_replicas
