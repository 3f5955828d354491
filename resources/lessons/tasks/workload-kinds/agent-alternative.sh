kubectl create deployment agent --image=busybox:1.36 --dry-run=client -o json -- sleep infinity |
  jq '.kind = "DaemonSet" | del(.spec.replicas, .spec.strategy, .status)' | kubectl create -f -
