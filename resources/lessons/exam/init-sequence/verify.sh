. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
# template DEPLOYMENT FILTER: the filter is true of the spec of its pods.
template() { satisfies "deployment/$1" ".spec.template.spec | $2" $ns; }
# inside DEPLOYMENT CONTAINER COMMAND...
inside() { kubectl exec $ns "$(pods_of "$1" $ns | head -1)" -c "$2" -- "${@:3}"; }
# init INDEX NAME
init() {
  saying 'The init containers of catalog are: \([.spec.template.spec.initContainers[]? | "\(.name) (\(.image))"] | words)' \
    template catalog ".initContainers[$1] | .name == \"$2\" and (.image | contains(\"busybox\"))"
}
# same INDEX: that init container runs the same in both namespaces.
same() {
  local at=".spec.template.spec.initContainers[$1]"
  local script="$at.name} {$at.command} {$at.args} {$at.env"
  [ "$(field deployment/catalog "$script" $ns)" = "$(field deployment/catalog "$script" -n {{param.ns}}-test)" ] ||
    found 'The init containers of catalog differ between the namespaces'
}
passes() { init 0 wait && rolled_out deployment/catalog 1 $ns; }
# The same container that ends in one namespace must still be running in the other.
waits() {
  passes && same 0 && saying 'In {{param.ns}}-test, wait has ended, failed or not started' \
    satisfies pods '.items | max_by(.metadata.creationTimestamp) | .status.initContainerStatuses[0] |
      .name == "wait" and .state.running != null and .restartCount == 0' -n {{param.ns}}-test -l app=catalog &&
    satisfies deployment/catalog '.status.updatedReplicas == 1 and .status.unavailableReplicas > 0' -n {{param.ns}}-test
}
fetched() { init 1 fetch && serves '^from stock-' catalog 80/{{param.file}} catalog $ns; }
fetches_in_both() { fetched && same 1; }
labels_runs() { rolled_out deployment/labels 1 $ns && inside labels labels grep A6 /work/layout; }
check 'wait ends where stock answers' passes
check 'wait keeps running where it does not' waits
check 'catalog serves the file that fetch downloaded, and has fetch in both namespaces' fetches_in_both
check 'labels starts, with the file from its init container' labels_runs
{{#hard}}
is_in_memory() {
  local volume
  volume=$(field deployment/catalog '.spec.template.spec.containers[0].volumeMounts[?(@.readOnly==true)].name' $ns)
  volume=".spec.template.spec.volumes[?(@.name==\"$volume\")].emptyDir"
  fetched && equals Memory deployment/catalog "$volume.medium" $ns &&
    between 1 8Mi "$(field deployment/catalog "$volume.sizeLimit" $ns)"
}
check 'The file is in at most 8Mi of memory, and read-only for web' is_in_memory
{{/hard}}
guard 'The commands of labels are unchanged' unchanged deployment/labels \
  '.spec.template.spec.initContainers[*].command} {.spec.template.spec.containers[*].command' $ns
