kubectl apply -f - <<EOF
apiVersion: v1
kind: PersistentVolume
metadata: {name: data}
spec: {storageClassName: durable, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /srv/data}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: durable, volumeName: data, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
EOF
