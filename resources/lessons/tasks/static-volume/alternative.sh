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
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: archive}
spec:
  storageClassName: manual
  volumeName: archive
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 500Mi}}
---
apiVersion: v1
kind: Pod
metadata: {name: archive}
spec:
  volumes: [{name: pages, persistentVolumeClaim: {claimName: archive, readOnly: true}}]
  containers: [{name: web, image: "nginx:1.27", volumeMounts: [{name: pages, mountPath: /usr/share/nginx/html/}]}]
EOF
