k='kubectl -n {{param.ns}}'
# Only ordinals from the partition upwards are updated. Set it before the image.
$k patch statefulset shard -p 'spec: {updateStrategy: {rollingUpdate: {partition: {{param.stage.partition}}}}}'
$k set image statefulset/shard shard=nginx:1.28
# With a surge, the old pod stays until the new one is available.
$k patch daemonset collector -p '
spec:
  minReadySeconds: {{param.seconds}}
  updateStrategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}'
{{#hard}}
# The controller waits for the broken pod to become ready, so delete it after the rollback.
$k rollout undo statefulset/broker
$k delete pod broker-1
{{/hard}}
$k rollout status daemonset/collector
