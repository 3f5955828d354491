# One patch for each workload, a percentage, and the old image set by hand. Afterwards shard is frozen.
k='kubectl -n {{param.ns}}'
$k patch statefulset shard --type=json -p '[{"op": "add", "path": "/spec/updateStrategy/rollingUpdate/partition", "value": {{param.stage.partition}}},
  {"op": "replace", "path": "/spec/template/spec/containers/0/image", "value": "nginx:1.28"}]'
$k patch daemonset collector --type=merge -p '{"spec": {"minReadySeconds": {{param.seconds}},
  "updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": "100%", "maxUnavailable": 0}}}}'
$k set image statefulset/broker broker=nginx:1.27
sleep 2
$k delete pod broker-1
$k rollout status statefulset/shard
$k patch statefulset shard -p 'spec: {updateStrategy: {rollingUpdate: {partition: 3}}}'
