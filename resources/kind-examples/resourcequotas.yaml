# Limits what the pods of one PriorityClass may request in total.
apiVersion: v1
kind: ResourceQuota
metadata:
  name: example-quota
spec:
  hard:
    pods: '5'
    requests.cpu: '1' # A pod that sets no CPU request is then refused.
    requests.memory: 1Gi
  scopeSelector: # Delete this field to limit every pod in the namespace.
    matchExpressions:
    - scopeName: PriorityClass
      operator: In
      values: [example-quota]
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: example-quota
value: 0
