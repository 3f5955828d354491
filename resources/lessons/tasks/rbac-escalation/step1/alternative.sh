kubectl -n shop patch rolebinding debugging --type=json -p '[{"op": "remove", "path": "/subjects"}]'
