kubectl label node node02 team=data
kubectl patch deployment reports -p '
spec: {template: {spec: {nodeSelector: {team: data}, tolerations: [{key: team, value: data}]}}}'
