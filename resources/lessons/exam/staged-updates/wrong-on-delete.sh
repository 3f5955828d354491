# Updates one pod by hand, so any other that is deleted gets the new image too.
k='kubectl -n {{param.ns}}'
$k patch statefulset shard -p 'spec: {updateStrategy: {type: OnDelete, rollingUpdate: null}}'
$k set image statefulset/shard shard=nginx:1.28
$k delete pod shard-2
$k patch daemonset collector -p '
spec:
  minReadySeconds: {{param.seconds}}
  updateStrategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}'
$k rollout undo statefulset/broker
$k delete pod broker-1
$k rollout status daemonset/collector
