kubectl patch validatingwebhookconfiguration screen -p '
webhooks:
- name: screen.example.com
  namespaceSelector:
    matchExpressions:
    - {key: kubernetes.io/metadata.name, operator: In, values: [default]}'
sleep 2
kubectl -n checks rollout restart deployment/screen
