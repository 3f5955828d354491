# Gives a pod an identity for its requests to the API server.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: example-sa
---
apiVersion: v1
kind: Pod
metadata:
  name: example-sa
spec:
  serviceAccountName: example-sa
  containers:
  - name: web
    image: nginx:1.27
