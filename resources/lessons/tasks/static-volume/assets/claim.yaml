apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: archive
spec:
