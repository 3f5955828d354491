apiVersion: v1
kind: PersistentVolume
metadata:
  name: archive
spec:
  # A local volume must say which node has it.
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: kubernetes.io/hostname
          operator: In
          values: [NODE]
