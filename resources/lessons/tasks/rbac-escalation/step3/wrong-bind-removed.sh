kubectl -n shop patch role team-lead --type=json -p '[{"op": "remove", "path": "/rules/3"}]'
