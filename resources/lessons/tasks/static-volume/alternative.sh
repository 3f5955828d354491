kubectl label node node01 disk=archive
kubectl create -f - <<EOF
apiVersion: v1
kind: PersistentVolume
metadata: {name: archive}
spec:
  storageClassName: manual
  capacity: {storage: 1024Mi}
  accessModes: [ReadWriteOnce]
  hostPath: {path: /srv/archive/, type: Directory}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: Exists}]}]}}
EOF
