# Deletes the claims while both volumes have the policy Delete.
k='kubectl -n {{param.ns}}'
$k create -f - <<'EOF'
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-journal-0}
spec: {accessModes: [ReadWriteOnce], storageClassName: backup, volumeName: restored, resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: journal}
spec:
  replicas: 2
  serviceName: journal
  persistentVolumeClaimRetentionPolicy: {whenScaled: {{param.retention.scaled}}, whenDeleted: {{param.retention.deleted}}}
  selector: {matchLabels: {app: journal}}
  template:
    metadata: {labels: {app: journal}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - {name: journal, image: "nginx:1.27", volumeMounts: [{name: data, mountPath: /data}]}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], storageClassName: standard, resources: {requests: {storage: 1Gi}}}
EOF
volume=$($k get pvc work-spool-{{param.keep.ordinal}} -o jsonpath='{.spec.volumeName}')
$k delete pvc work-spool-1 work-spool-2
$k get statefulset spool -o yaml | sed 's/storage: 1Gi/storage: 2Gi/' > /tmp/spool.yaml
$k delete statefulset spool --cascade=orphan
$k create -f /tmp/spool.yaml
