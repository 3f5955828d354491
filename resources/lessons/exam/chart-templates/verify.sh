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
pod_template() { yq -o json | jq -es 'map(select(.kind == "Deployment"))[0].spec.template'; }
follows_message() {
  local first upgrade
  first=$(helm template lobby notice $ns | pod_template) && sleep 1 || return
  [ "$first" != "$(helm template lobby notice $ns --set message=Hello | pod_template)" ] ||
    found 'Another message gives the same pod template' || return
  # Only an upgrade has another revision. Without the release, a second rendering has to do.
  upgrade=$(helm upgrade lobby notice $ns --reset-values --dry-run -o json | jq -er .manifest) ||
    upgrade=$(helm template lobby notice $ns)
  [ "$first" = "$(pod_template <<< "$upgrade")" ] || found 'The same values give another pod template'
}
check 'The pod template changes with the message, and not by itself' follows_message
{{/hard}}
