kubectl exec api -- ls /data || true
