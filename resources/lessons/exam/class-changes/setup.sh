set -e
. /opt/orrery/lesson.sh
k='kubectl -n {{param.ns}}'
kubectl apply -f volume-snapshots.yaml
eventually kubectl apply -f csi-disk.yaml
rm volume-snapshots.yaml csi-disk.yaml
kubectl delete storageclass disk
kubectl annotate storageclass standard storageclass.kubernetes.io/is-default-class-
kubectl create namespace {{param.ns}}
kubectl create -f - <<'EOF'
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: bulk}
provisioner: disk.csi.orrery
reclaimPolicy: {{param.reclaim.old}}
volumeBindingMode: Immediate
EOF
kubectl -n kube-system rollout status deployment/csi-disk-controller
kubectl -n kube-system rollout status daemonset/csi-disk-node
# app NAME CLASS
app() {
  $k create -f - <<EOF
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: $1}
spec:
  storageClassName: $2
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: $1}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: $1}}
  template:
    metadata: {labels: {app: $1}}
    spec:
      volumes: [{name: data, persistentVolumeClaim: {claimName: $1}}]
      containers: [{name: app, image: nginx, volumeMounts: [{name: data, mountPath: /data}]}]
EOF
  remember pvc/$1 '.metadata.uid} {.metadata.deletionTimestamp' -n {{param.ns}}
}
app uploads bulk
app reports null
$k rollout status deployment/uploads
