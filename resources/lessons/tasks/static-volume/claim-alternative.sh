kubectl create -f - <<EOF
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: archive}
spec:
  storageClassName: manual
  volumeName: archive
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 500Mi}}
EOF
