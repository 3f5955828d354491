kubectl patch validatingwebhookconfiguration screen -p '
webhooks:
- name: screen.example.com
  namespaceSelector:
    matchExpressions:
    - {key: kubernetes.io/metadata.name, operator: NotIn, values: [checks, kube-system]}'
sleep 2
kubectl -n checks rollout restart deployment/screen
