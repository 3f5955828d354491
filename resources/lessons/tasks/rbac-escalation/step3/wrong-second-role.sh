# Keeps a second ClusterRole, which reads and writes much more than sam may.
kubectl -n shop patch role team-lead --type=json -p '[
  {"op": "replace", "path": "/rules/1/verbs", "value": ["get", "list", "create", "update"]},
  {"op": "add", "path": "/rules/3/resourceNames", "value": ["view", "system:aggregate-to-edit"]}]'
