# Groups objects, so that their names, quotas and permissions are separate.
apiVersion: v1
kind: Namespace
metadata:
  name: example-ns
  labels:
    team: example # A namespaceSelector matches these labels.
