kubectl patch node node02 -p '
metadata: {labels: {team: data}}
spec: {taints: [{key: team, value: data, effect: NoSchedule}]}'
kubectl delete pods -l app=web
kubectl patch deployment reports -p '
spec:
  template:
    spec:
      tolerations: [{key: team, operator: Exists}]
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions: [{key: team, operator: In, values: [data]}]'
