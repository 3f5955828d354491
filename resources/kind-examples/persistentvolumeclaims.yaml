# Requests storage of the default StorageClass, for a pod that mounts it.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: example-pvc
spec:
  accessModes: [ReadWriteOnce] # One node at a time can mount it.
  resources:
    requests:
      storage: 1Gi
---
# A class with WaitForFirstConsumer creates the volume only when a pod needs it.
apiVersion: v1
kind: Pod
metadata:
  name: example-pvc
spec:
  containers:
  - name: web
    image: nginx:1.27
    volumeMounts:
    - name: data
      mountPath: /data
  volumes:
  - name: data
    persistentVolumeClaim:
      claimName: example-pvc
