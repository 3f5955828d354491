# Only this one volume is retained.
set -e
. /opt/orrery/lesson.sh
kubectl apply -f - <<EOF
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: durable}
provisioner: disk.csi.orrery
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: durable, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
EOF
eventually equals Bound pvc/data .status.phase
kubectl patch pv "$(field pvc/data .spec.volumeName)" -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
