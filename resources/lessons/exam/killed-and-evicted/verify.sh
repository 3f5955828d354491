. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
# Quotes do not count, nor the backslashes that JSON puts before them.
words() { tr -d "\"'" | sed 's/\\//g' | tr -s '[:space:]' ' ' | sed 's/^ //; s/ $//'; }
killed() { [ "$(words < /root/findings/killed.txt)" = "{{param.hungry.name}} $(cat /opt/orrery/code)" ]; }
evicted() { words < /root/findings/evicted.txt | grep -Fq "$(words < /opt/orrery/evicted.txt)"; }
steady() {
  rolled_out deployment/thumbs 1 $ns && between 150Mi 256Mi \
    "$(field "pod/$(pods_of thumbs $ns)" '.spec.containers[?(@.name=="{{param.hungry.name}}")].resources.limits.memory' $ns)"
}
completed() {
  local spec=.spec.template.spec
  equals 1 job/bundle .status.succeeded $ns && unchanged job/bundle "$spec.containers[0].command" $ns &&
    between 100Mi 200Mi "$(field job/bundle "$spec.volumes[0].emptyDir.sizeLimit" $ns)" &&
    between 100Mi 200Mi "$(field job/bundle "$spec.containers[0].resources.limits.ephemeral-storage" $ns)"
}
{{#hard}}
guaranteed() {
  rolled_out deployment/index 1 $ns && satisfies "pod/$(pods_of index $ns)" '.status.qosClass == "Guaranteed"
    and (.spec.containers[0].resources.limits | .cpu == "100m" and .memory == "96Mi")' $ns &&
    saying 'The init container is gone' equals prepare deployment/index '.spec.template.spec.initContainers[0].name' $ns
}
{{/hard}}
untouched() {
  unchanged limitrange/memory .spec $ns && unchanged secret/{{param.hungry.name}} .data $ns &&
    unchanged deployment/thumbs '.spec.template.spec.containers[*].command' $ns &&
    unchanged deployment/thumbs '.spec.template.spec.containers[?(@.name=="{{param.hungry.other}}")].resources' $ns
}
check 'killed.txt has the container and its exit code' killed
check 'thumbs runs, with enough memory' steady
check 'evicted.txt has the message of the evicted pod' evicted
check 'bundle has completed, with both disk limits' completed
{{#hard}}
check 'The pod of index is Guaranteed, with the same limits' guaranteed
{{/hard}}
guard 'The LimitRange, the load and the other container are unchanged' untouched
