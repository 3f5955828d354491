kubectl apply -f agents.yaml
kubectl patch daemonset agent -p 'spec: {template: {spec: {tolerations: [{operator: Exists}]}}}'
