# The new pod replaces the only copy, and an empty file takes its place.
k='kubectl -n {{param.ns}}'
$k apply -f - <<'EOF'
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: photos-data}
spec:
  storageClassName: standard
  accessModes: [{{param.access.mode}}]
  resources:
    requests: {storage: {{param.size}}}
EOF
$k patch deployment photos -p '
spec:
  strategy: {type: Recreate, rollingUpdate: null}
  template:
    spec:
      containers:
      - name: photos
        volumeMounts:
        - {name: data, mountPath: /data}
        - {name: cache, mountPath: /cache}
        - {name: scratch, mountPath: /scratch}
        - {name: info, mountPath: /etc/pod}
      volumes:
      - {name: data, emptyDir: null, persistentVolumeClaim: {claimName: photos-data}}
      - {name: cache, emptyDir: {medium: Memory, sizeLimit: {{param.cache}}}}
      - name: scratch
        ephemeral:
          volumeClaimTemplate:
            spec:
              storageClassName: standard
              accessModes: [ReadWriteOnce]
              resources:
                requests: {storage: 1Gi}
      - name: info
        downwardAPI:
          items:
          - {path: info, fieldRef: {fieldPath: {{param.info.path}}}}'
$k rollout status deployment/photos
$k exec deployment/photos -- touch /data/catalog.db
