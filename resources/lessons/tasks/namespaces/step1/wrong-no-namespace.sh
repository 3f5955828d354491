kubectl delete pod leftover || true
