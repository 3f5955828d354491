# Drop escalate, and limit bind to one ClusterRole.
kubectl -n shop patch role team-lead --type=json -p '[
  {"op": "replace", "path": "/rules/1/verbs", "value": ["get", "list", "create", "update"]},
  {"op": "add", "path": "/rules/3/resourceNames", "value": ["view"]}]'
# What sam granted earlier stays until it is deleted.
kubectl -n shop delete rolebinding/debugging role/debugging
