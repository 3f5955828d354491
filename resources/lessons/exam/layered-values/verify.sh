. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
cd /root/kiosk
objects() { yq -o json . | jq -es "map(select(.) | {(.kind): .}) | add | $1"; }
render() { helm template kiosk "$@"; }
repaired() {
  render ./chart --set image.tag=1.25,podLabels.trial=a | objects '.Deployment.spec.template
    | .metadata.labels.trial == "a" and .spec.containers[0].image == "nginx:1.25"'
}
is_for() {
  objects '.ConfigMap.data.GREETING == "welcome-'$1'" and (.Deployment | .metadata.name == "kiosk" and .spec.replicas == 2
    and (.spec.template | .metadata.labels.team == "retail" and .spec.containers[0].image == "nginx:1.27"))'
}
installed() { helm get manifest kiosk $ns | is_for {{param.region.live}}; }
overridden() {
  helm get values kiosk $ns -o json | jq -e '.podLabels.build | tostring == "4711"' ||
    found 'The values of the release do not give the label build that value' || return
  render ./chart | objects '.Deployment.spec.template.spec.nodeSelector.hardware' ||
    found 'The chart itself has lost its default node selector' || return
  rolled_out deployment/kiosk 2 $ns &&
    helm get manifest kiosk $ns |
    objects '.Deployment.spec.template | .metadata.labels.build == "4711" and (.spec.nodeSelector | length) == 0'
}
previewed() {
  is_for {{param.region.other}} < preview.yaml || found 'preview.yaml is missing, or has other objects or values' || return
  local overrides='.Deployment.spec.template | [.metadata.labels.build, .spec.nodeSelector]'
  [ "$(objects "$overrides" < preview.yaml)" = "$(render ./chart | objects "$overrides")" ] ||
    found 'preview.yaml has values that are in neither file'
}
{{#hard}}
pod_template() { render ./chart $ns --set greeting=$1 | objects .Deployment.spec.template; }
follows_greeting() {
  local first upgrade
  first=$(pod_template a) && sleep 1 || return
  [ "$first" != "$(pod_template b)" ] || found 'Another greeting gives the same pod template' || return
  # Only an upgrade has another revision. Without the release, a second rendering has to do.
  upgrade=$(helm upgrade kiosk ./chart $ns --reset-values --set greeting=a --dry-run -o json | jq -er .manifest) ||
    upgrade=$(render ./chart $ns --set greeting=a)
  [ "$first" = "$(objects .Deployment.spec.template <<< "$upgrade")" ] || found 'The same values give another pod template'
}
packaged() {
  local packed
  [ -f dist/kiosk-0.2.0.tgz ] || found 'The file /root/kiosk/dist/kiosk-0.2.0.tgz does not exist' || return
  packed=$(render dist/kiosk-0.2.0.tgz -f common.yaml) && [ "$packed" = "$(render ./chart -f common.yaml)" ] ||
    found 'The package renders something other than the chart' || return
  prints '^version: "?0.2.0' helm show chart dist/kiosk-0.2.0.tgz
}
{{/hard}}
check 'The chart renders the image and the pod labels from its values' repaired
check 'The release has the common values, overridden by those of {{param.region.live}}' \
  saying 'There is no such release, or it has other values' installed
check 'Its pods are ready, with the build label and no node selector' overridden
check 'preview.yaml is rendered for {{param.region.other}}' previewed
{{#hard}}
check 'The pod template changes with the greeting, and not otherwise' follows_greeting
check 'dist holds the finished chart as version 0.2.0' packaged
{{/hard}}
guard 'The values files are unchanged' md5sum -c /opt/orrery/values.md5
