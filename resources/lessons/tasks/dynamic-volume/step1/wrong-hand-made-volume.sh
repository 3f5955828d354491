kubectl apply -f - <<EOF
apiVersion: v1
kind: PersistentVolume
metadata: {name: data}
spec: {storageClassName: durable, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /srv/data}}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: durable}
provisioner: disk.csi.orrery
reclaimPolicy: Retain
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: durable, volumeName: data, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
EOF
