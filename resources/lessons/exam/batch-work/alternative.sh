k='kubectl -n {{param.ns}}'
$k create cronjob digest --image=busybox --schedule='{{param.when.named}}' --restart=Never -- sh -c 'echo digest sent'
$k patch cronjob digest -p '{"spec": {"timeZone": "Europe/Lisbon", "concurrencyPolicy": "{{param.overlap.policy}}",
  "successfulJobsHistoryLimit": 2, "failedJobsHistoryLimit": 4,
  "jobTemplate": {"spec": {"activeDeadlineSeconds": {{param.deadline}}, "backoffLimit": 1}}}}'
$k create job digest-manual --from=cronjob/digest
$k create job reindex --image=busybox --dry-run=client -o yaml -- sh -c 'echo shard ${HOSTNAME##*-}' |
  yq '.spec += {"completionMode": "Indexed", "completions": {{param.shards}}, "parallelism": 2}' | $k create -f -
$k get pod node-stats -o json | jq '{apiVersion: "apps/v1", kind: "DaemonSet", metadata: {name: "node-stats"},
  spec: {selector: {matchLabels: {role: "stats"}}, template: {metadata: {labels: {role: "stats"}},
    spec: (.spec | del(.nodeName) | .tolerations = [{operator: "Exists"}])}}}' | $k create -f -
$k delete pod node-stats
