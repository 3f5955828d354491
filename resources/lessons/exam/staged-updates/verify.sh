. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
staged() {
  satisfies pods '[.items[].spec.containers[0].image | ltrimstr("nginx:")] | join(" ") == "{{param.stage.images}}"' -l app=shard $ns &&
    equals 3 statefulset/shard .status.readyReplicas $ns &&
    equals nginx:1.28 statefulset/shard '.spec.template.spec.containers[0].image' $ns
}
held_back() {
  satisfies statefulset/shard '.spec.updateStrategy.rollingUpdate.partition >= {{param.stage.partition}}' $ns &&
    equals "$(field statefulset/shard .status.currentRevision $ns)" pod/shard-0 .metadata.labels.controller-revision-hash $ns
}
{{#hard}}
recovered() {
  equals nginx:1.27 statefulset/broker '.spec.template.spec.containers[0].image' $ns && rolled_out statefulset/broker 2 $ns
}
{{/hard}}
same_pods() {
  local ordinal
  for ((ordinal = 0; ordinal < {{param.stage.partition}}; ordinal++)); do unchanged pod/shard-$ordinal .metadata.uid $ns || return; done
{{#hard}}
  unchanged pod/broker-0 .metadata.uid $ns
{{/hard}}
}
check 'The right pods of shard run the new image' staged
check 'The others would come back with the old image' held_back
check 'collector starts a new pod {{param.seconds}} seconds before it stops the old one' satisfies daemonset/collector '.spec
  | .minReadySeconds == {{param.seconds}} and (.updateStrategy | .type == "RollingUpdate" and (.rollingUpdate.maxUnavailable | IN(0, "0%")))' $ns
check 'The pods of collector are up to date' satisfies daemonset/collector '
  .spec.template.spec.containers[0].image == "busybox:1.37" and (.status | .updatedNumberScheduled == 1 and .numberReady == 1)' $ns
{{#hard}}
check 'broker is back on its previous image, and ready' recovered
{{/hard}}
guard 'The pods that had to stay were not replaced' same_pods
guard 'The workloads were not recreated' unchanged statefulsets,daemonsets '.items[*].metadata.uid' $ns
