. /opt/orrery/lesson.sh
pod_template() {
  helm template one /root/greeter "$@" | yq -o json -I0 | jq -ec 'select(.kind == "Deployment").spec.template'
}
first=$(pod_template --set message=first 2>/dev/null)
differs() {
  local other
  other=$(pod_template "$@") || found 'The chart does not render a Deployment' || return
  [ "$other" != "$first" ] || found 'Two different messages give the same pod template'
}
stable() {
  sleep 1
  # helm template always renders revision 1.
  ! grep -q 'Release\.Revision' <(sed -n '/^  template:/,$p' /root/greeter/templates/deployment.yaml) || return
  [ "$(pod_template --set message=first,replicas=4 --is-upgrade)" = "${first:-none}" ]
}
check 'A new message changes the pod template' differs --set message=second
guard 'Nothing else does' saying 'The pod template also changes when the message stays the same' stable
guard 'The pods still take the message from the ConfigMap' \
  saying 'The pod template does not refer to a ConfigMap, or the chart does not render' \
  prints '"configMap((Key)?Ref)?"' echo "$first"
in_config_map() { helm template one /root/greeter --set message=first | yq 'select(.kind == "ConfigMap").data' | grep first; }
guard 'The ConfigMap still holds the message' saying 'The chart renders no ConfigMap with the message' in_config_map
