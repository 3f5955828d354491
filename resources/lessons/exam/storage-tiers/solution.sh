# "kubectl get csidrivers" shows the provisioner's name.
kubectl apply -f - <<'EOF'
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: {{param.class}}
  annotations: {storageclass.kubernetes.io/is-default-class: "true"}
provisioner: disk.csi.orrery
allowVolumeExpansion: true
volumeBindingMode: WaitForFirstConsumer
reclaimPolicy: {{param.reclaim.policy}}
EOF
kubectl annotate storageclass standard storageclass.kubernetes.io/is-default-class=false --overwrite
{{#hard}}
kubectl -n {{param.ns}} create quota storage \
  --hard={{param.class}}.storageclass.storage.k8s.io/requests.storage={{param.quota}}Gi
{{/hard}}
kubectl -n {{param.ns}} apply -f - <<'EOF'
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: journal}
spec:
  replicas: 2
  selector: {matchLabels: {app: journal}}
{{#hard}}
  persistentVolumeClaimRetentionPolicy:
    whenScaled: {{param.claims.scaled}}
    whenDeleted: {{param.claims.deleted}}
{{/hard}}
  template:
    metadata: {labels: {app: journal}}
    spec:
      containers:
      - {name: nginx, image: nginx, volumeMounts: [{name: data, mountPath: /data}]}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      storageClassName: {{param.class}}
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 2Gi}}
EOF
# Only a bound claim can grow. Edit the claim, not the template.
kubectl -n {{param.ns}} rollout status statefulset/journal
kubectl -n {{param.ns}} patch pvc data-journal-0 -p '{"spec": {"resources": {"requests": {"storage": "3Gi"}}}}'
