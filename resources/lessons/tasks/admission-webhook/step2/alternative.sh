kubectl patch validatingwebhookconfiguration screen -p '
webhooks:
- name: screen.example.com
  namespaceSelector:
    matchExpressions:
    - {key: kubernetes.io/metadata.name, operator: NotIn, values: [checks]}
    - {key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system]}'
