. /opt/orrery/chart.sh
pod_template() { objects one "$@" | jq -ec .Deployment.spec.template; }
first=$(pod_template --set message=first 2>/dev/null)
differs() {
  renders --set message=first || return
  [ "$(pod_template --set message=second)" = "$first" ] || return 0
  [ "$(objects one --set message=first | jq -c .Deployment)" = "$(objects one --set message=second | jq -c .Deployment)" ] ||
    found 'The checksum is in the Deployment, but outside its pod template. Move it to the `metadata` under `template`' || return
  found 'Two messages give the same pod template. Add an annotation with the checksum of `.Values.message`, and save'
}
# The line above explains a chart that does not render.
if_rendered() { ! renders --set message=first || "$@"; }
stable() {
  sleep 1
  # helm template always renders revision 1.
  ! grep -q 'Release\.Revision' <(sed -n '/^  template:/,$p' /root/greeter/templates/deployment.yaml) &&
    [ "$(pod_template --set message=first,replicas=4 --is-upgrade)" = "$first" ] ||
    found 'The pod template also changes when the message stays the same. Compute the checksum from `.Values.message` alone'
}
check 'A new message changes the pod template' differs
guard 'Nothing else does' if_rendered stable
guard 'The pods still take the message from the ConfigMap' if_rendered chart_conforms 'The pod template' \
  'must(.Deployment.spec.template | tojson | test("\"configMap((Key)?Ref)?\""); "refers to no ConfigMap. Put `envFrom` with its `configMapRef` back")' --set message=first
guard 'The ConfigMap still holds the message' if_rendered chart_conforms 'The chart' \
  'must(.ConfigMap.data | tojson | test("first"); "has no ConfigMap with the message. Use `.Values.message` in `templates/configmap.yaml`")' --set message=first
