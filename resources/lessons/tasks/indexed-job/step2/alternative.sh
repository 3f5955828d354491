kubectl patch job crawl --type=json -p '[{"op": "replace", "path": "/spec/suspend", "value": true}]'
