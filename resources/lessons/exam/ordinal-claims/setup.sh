set -e
. /opt/orrery/lesson.sh
k='kubectl -n {{param.ns}}'
kubectl create namespace {{param.ns}}
mkdir -p /srv/restored
echo 'entries up to March' > /srv/restored/journal.txt
$k create -f - <<'EOF'
apiVersion: v1
kind: PersistentVolume
metadata: {name: restored}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: backup
  persistentVolumeReclaimPolicy: Retain
  hostPath: {path: /srv/restored}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: spool}
spec:
  replicas: 3
  serviceName: spool
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: spool}}
  template:
    metadata: {labels: {app: spool}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - {name: spool, image: "nginx:1.27", volumeMounts: [{name: work, mountPath: /work}]}
  volumeClaimTemplates:
  - metadata: {name: work}
    spec: {accessModes: [ReadWriteOnce], storageClassName: standard, resources: {requests: {storage: 1Gi}}}
EOF
eventually rolled_out statefulset/spool 3 -n {{param.ns}}
$k scale statefulset spool --replicas=1
for ordinal in 1 2; do field pvc/work-spool-$ordinal .spec.volumeName -n {{param.ns}} > /opt/orrery/volume-$ordinal; done
remember pod/spool-0 .metadata.uid -n {{param.ns}}
remember pvc/work-spool-0 '.metadata.uid} {.metadata.deletionTimestamp' -n {{param.ns}}
