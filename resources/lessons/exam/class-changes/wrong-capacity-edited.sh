# Edits the volume's capacity instead of the claim's request.
k='kubectl -n {{param.ns}}'
kubectl replace --force -f - <<'EOF'
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: bulk
  annotations: {storageclass.kubernetes.io/is-default-class: "true"}
provisioner: disk.csi.orrery
allowVolumeExpansion: true
reclaimPolicy: {{param.reclaim.policy}}
volumeBindingMode: WaitForFirstConsumer
EOF
kubectl patch pv $($k get pvc uploads -o 'jsonpath={.spec.volumeName}') \
  -p 'spec: {capacity: {storage: {{param.size}}}, persistentVolumeReclaimPolicy: {{param.reclaim.policy}}}'
$k create -f - <<'EOF'
apiVersion: snapshot.storage.k8s.io/v1
kind: VolumeSnapshot
metadata: {name: uploads-copy}
spec:
  volumeSnapshotClassName: disk
  source: {persistentVolumeClaimName: uploads}
EOF
$k rollout status deployment/reports
