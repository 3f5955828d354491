kubectl taint node controlplane node-role.kubernetes.io/control-plane-
kubectl create deployment agent --image=busybox --dry-run=client -o json -- sleep infinity |
  jq '.kind = "DaemonSet" | del(.spec.replicas, .spec.strategy, .status)' | kubectl create -f -
