# The toleration permits the node, and the selector requires it.
kubectl patch deployment reports -p '
spec:
  template:
    spec:
      nodeSelector: {team: data}
      tolerations:
        - {key: team, value: data, effect: NoSchedule}'
