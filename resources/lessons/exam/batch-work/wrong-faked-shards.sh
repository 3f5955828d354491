# Every pod prints every line, and the DaemonSet is an empty shell.
k='kubectl -n {{param.ns}}'
$k create job digest-manual --image=busybox -- echo digest sent
$k create job reindex --image=busybox --dry-run=client -o yaml -- sh -c 'for n in 0 1 2 3 4; do echo shard $n; done' |
  yq '.spec += {"completionMode": "Indexed", "completions": {{param.shards}}, "parallelism": 2}' | $k create -f -
$k create deployment node-stats --image=nginx --dry-run=client -o yaml |
  yq '.kind = "DaemonSet" | del(.spec.replicas, .spec.strategy, .status)' | $k create -f -
$k delete pod node-stats
