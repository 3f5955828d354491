. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
# inside DEPLOYMENT CONTAINER COMMAND...
inside() { kubectl exec $ns "$(pods_of "$1" $ns | head -1)" -c "$2" -- "${@:3}"; }
# rendered [HELM FLAGS]: prints the chart's objects by kind.
rendered() { helm template trial notice "$@" | yq -o json | jq -s 'map(select(. != null) | {(.kind): .}) | add'; }
defaults=$(rendered 2>/dev/null)
changed=$(rendered --set replicas=7,message=Hello,env.LEVEL=4,env.QUIET=true,{{param.switch}}=false 2>/dev/null)
# holds FILTER: the filter is true of the changed values, and has the defaults in $old.
holds() { jq -en --argjson old "$defaults" --argjson new "$changed" "\$new | $1"; }
is_installed() {
  prints deployed helm status lobby $ns && rolled_out deployment/lobby {{param.replicas}} $ns &&
    serves '{{param.message}}' lobby 80 lobby $ns && prints '^2$' inside lobby web printenv FLOOR
}
check 'replicas and message are values, with the old settings as defaults' holds '
  def settings: [.Deployment.spec.replicas, (.ConfigMap.data["index.html"] | rtrimstr("\n"))];
  settings == [7, "Hello"] and ($old | settings) == [1, "Nothing to report"]'
check 'Each entry of env becomes a variable with a string value' holds '
  def variables: .Deployment.spec.template.spec.containers[0].env // [] | from_entries;
  variables == {LEVEL: "4", QUIET: "true"} and ($old | variables) == {}'
check 'The Service is rendered unless {{param.switch}} is false' \
  holds '.Deployment != null and .Service == null and $old.Service != null'
check 'The release lobby runs with the given values' is_installed
{{#hard}}
follows_message() {
  [ "$(rendered)" = "$defaults" ] && rendered --set message=Hello |
    jq -e --argjson old "$defaults" '.Deployment.spec.template != $old.Deployment.spec.template'
}
check 'The pod template changes with the message, and not by itself' follows_message
{{/hard}}
