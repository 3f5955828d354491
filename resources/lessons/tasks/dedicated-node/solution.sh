# The label attracts, and the taint repels.
kubectl label node node02 team=data
kubectl taint node node02 team=data:NoSchedule
# The toleration permits the node, and the selector requires it.
kubectl patch deployment reports -p '
spec:
  template:
    spec:
      nodeSelector: {team: data}
      tolerations:
        - {key: team, value: data, effect: NoSchedule}'
# NoSchedule does not move pods that are running.
kubectl rollout restart deployment/web
