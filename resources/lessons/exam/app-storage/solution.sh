k='kubectl -n {{param.ns}}'
# Save the file first. Any change to the template replaces the pod, and its emptyDir with it.
$k exec deployment/photos -- cat /data/catalog.db > catalog.db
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
# Recreate does not allow the rollingUpdate settings, so the patch removes them.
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
{{#hard}}
        - {name: scratch, mountPath: /scratch}
        - {name: info, mountPath: /etc/pod}
{{/hard}}
      volumes:
      - {name: data, emptyDir: null, persistentVolumeClaim: {claimName: photos-data}}
      - {name: cache, emptyDir: {medium: Memory, sizeLimit: {{param.cache}}}}{{#hard}}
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
          - {path: info, fieldRef: {fieldPath: {{param.info.path}}}}{{/hard}}'
$k rollout status deployment/photos
$k exec -i deployment/photos -- sh -c 'cat > /data/catalog.db' < catalog.db
