# Nodes whose taints the pod does not tolerate no longer count, so zone c drops out until it reopens.
kubectl patch deployment web --type=json \
  -p '[{"op": "add", "path": "/spec/template/spec/topologySpreadConstraints/0/nodeTaintsPolicy", "value": "Honor"}]'
