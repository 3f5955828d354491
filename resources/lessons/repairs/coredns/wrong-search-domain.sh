# Helps one pod. All others still search cluster.local.
kubectl -n shop delete pod client --now
kubectl -n shop run client --image=busybox \
  --overrides='{"spec": {"dnsConfig": {"searches": ["shop.svc.cluster.lan"]}}}' -- sleep infinity
