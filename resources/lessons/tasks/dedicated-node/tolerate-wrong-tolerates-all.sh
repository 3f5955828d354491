kubectl patch deployment reports -p '
spec: {template: {spec: {nodeSelector: {team: data}, tolerations: [{operator: Exists}]}}}'
kubectl rollout restart deployment/web
