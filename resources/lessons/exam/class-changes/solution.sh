k='kubectl -n {{param.ns}}'
# The binding mode and the reclaim policy are immutable. Deleting a class does not touch its volumes.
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
# A volume copied its policy from the class when it was provisioned.
kubectl patch pv $($k get pvc uploads -o 'jsonpath={.spec.volumeName}') \
  -p 'spec: {persistentVolumeReclaimPolicy: {{param.reclaim.policy}}}'
{{#hard}}
$k create -f - <<'EOF'
apiVersion: snapshot.storage.k8s.io/v1
kind: VolumeSnapshot
metadata: {name: uploads-copy}
spec:
  volumeSnapshotClassName: disk
  source: {persistentVolumeClaimName: uploads}
EOF
{{/hard}}
# A waiting claim without a class gets the new default.
$k rollout status deployment/reports
