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
