# The exemption lets the webhook's own pod be created.
kubectl patch validatingwebhookconfiguration gatekeeper --type=json -p '[{op: add, path: /webhooks/0/namespaceSelector,
  value: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [policy, kube-system]}]}}]'
# {{param.link.cause}}.
kubectl patch validatingwebhookconfiguration gatekeeper --type=json \
  -p "[{{param.link.fix}}]"
{{#hard}}
# A namespace is deleted only when every API has been searched for its objects.
kubectl delete apiservice v1alpha1.usage.example.com
{{/hard}}
# A ReplicaSet waits longer after each failure. A new one tries at once.
sleep 2
kubectl -n policy rollout restart deployment/gatekeeper
kubectl -n policy rollout status deployment/gatekeeper
sleep 2
kubectl -n {{param.ns}} rollout restart deployment/seats
{{#hard}}
kubectl wait --for=delete namespace/metering --timeout=5m
{{/hard}}
