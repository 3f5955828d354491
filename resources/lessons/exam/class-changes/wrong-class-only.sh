# Expects the existing volume to follow its class.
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
$k patch pvc uploads -p 'spec: {resources: {requests: {storage: {{param.size}}}}}'
$k create -f - <<'EOF'
apiVersion: snapshot.storage.k8s.io/v1
kind: VolumeSnapshot
metadata: {name: uploads-copy}
spec:
  volumeSnapshotClassName: disk
  source: {persistentVolumeClaimName: uploads}
EOF
$k rollout status deployment/reports
