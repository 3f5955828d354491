kubectl -n finance patch service ledger -p '{"spec": {"type": "ClusterIP"}}'
