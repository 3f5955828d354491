# Uses the default rolling update, which stops the old pod first.
k='kubectl -n {{param.ns}}'
$k patch statefulset shard -p 'spec: {updateStrategy: {rollingUpdate: {partition: {{param.stage.partition}}}}}'
$k set image statefulset/shard shard=nginx:1.28
$k patch daemonset collector -p '
spec:
  minReadySeconds: {{param.seconds}}
  updateStrategy: {type: RollingUpdate}'
$k rollout undo statefulset/broker
$k delete pod broker-1
$k rollout status daemonset/collector
