kubectl -n shop patch role team-lead --type=json -p '[{"op": "replace", "path": "/rules/1/verbs", "value": ["get", "list", "create"]}]'
