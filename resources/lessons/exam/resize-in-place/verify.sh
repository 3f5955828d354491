. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
# template DEPLOYMENT FILTER: the filter is true of the spec of its pods.
template() { satisfies "deployment/$1" ".spec.template.spec | $2" $ns; }
# inside DEPLOYMENT CONTAINER COMMAND...
inside() { kubectl exec $ns "$(pods_of "$1" $ns | head -1)" -c "$2" -- "${@:3}"; }
is_resized() {
  unchanged pod/encoder '.status.containerStatuses[0].containerID' $ns && satisfies pod/encoder \
    '.status.containerStatuses[0].resources |
    [.requests.cpu, .limits.cpu] == ["{{param.cpu.request}}", "{{param.cpu.limit}}"]' $ns
}
is_guaranteed() {
  rolled_out deployment/mixer 1 $ns && equals Guaranteed "pod/$(pods_of mixer $ns)" .status.qosClass $ns &&
    template mixer '(.initContainers | length == 1) and .containers[0].resources.limits == {cpu: "80m", memory: "128Mi"}'
}
check 'pods.txt names the {{param.class.name}} pods' \
  test "$(sed 's|.*/||' answers/pods.txt 2>/dev/null | sort | xargs)" = '{{param.class.pods}}'
check 'encoder has its new CPU, and did not restart' is_resized
check 'The pod of mixer is Guaranteed, with the same limits' is_guaranteed
check 'Only a change of memory restarts mixer' template mixer \
  '[.containers[0].resizePolicy[]? | select(.restartPolicy == "RestartContainer").resourceName] == ["memory"]'
{{#hard}}
has_memory() {
  unchanged pod/subtitles .metadata.uid $ns && satisfies pod/subtitles \
    '.status.containerStatuses[0].resources |
    .requests.memory == "{{param.memory}}" and .limits.memory == "{{param.memory}}"' $ns
}
knows_limit() {
  template mixer 'any(.containers[0].env[]?; .name == "HEAP_MB" and
    .valueFrom.resourceFieldRef.resource == "limits.memory")' && prints '^128$' inside mixer mixer printenv HEAP_MB
}
check 'subtitles has {{param.memory}} as its request and limit' has_memory
check 'HEAP_MB holds the memory limit of mixer' knows_limit
{{/hard}}
