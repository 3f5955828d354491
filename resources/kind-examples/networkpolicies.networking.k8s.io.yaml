# Lets only the pods with role=client connect to a web server.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: example-netpol
spec:
  podSelector: # The pods to protect. {} selects every pod in the namespace.
    matchLabels:
      app: example-netpol
  policyTypes: [Ingress] # In these directions, only what a rule allows gets through.
  ingress:
  - from:
    - podSelector: # Without a namespaceSelector, only pods of this namespace.
        matchLabels:
          role: client
    ports: # A dash before ports would start a second rule, open to every source.
    - protocol: TCP
      port: 80
---
apiVersion: v1
kind: Pod
metadata:
  name: example-netpol
  labels:
    app: example-netpol
spec:
  containers:
  - name: web
    image: nginx:1.27
