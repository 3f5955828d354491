# The application runs on the control plane, and the node is still down.
kubectl -n shop patch deployment storefront -p '
spec:
  template:
    spec:
      nodeSelector: {team: null, node-role.kubernetes.io/control-plane: ""}
      tolerations:
      - {key: node-role.kubernetes.io/control-plane, operator: Exists}'
