kubectl patch deployment web --type=json \
  -p '[{"op": "replace", "path": "/spec/template/spec/topologySpreadConstraints/0/maxSkew", "value": 3}]'
