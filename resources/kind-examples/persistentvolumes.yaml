# Offers a node's folder as storage, with a claim that binds to it.
apiVersion: v1
kind: PersistentVolume
metadata:
  name: example-pv
spec:
  storageClassName: example-pv # Only a claim with the same class name can bind.
  capacity:
    storage: 1Gi
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain # The data stays when the claim is deleted.
  hostPath:
    path: /mnt/example-pv
    type: DirectoryOrCreate
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: example-pv
spec:
  storageClassName: example-pv
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 1Gi
