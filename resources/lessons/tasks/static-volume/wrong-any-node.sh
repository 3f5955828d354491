# This pod finds the data, but another could get an empty directory on controlplane.
kubectl apply -f - <<EOF
apiVersion: v1
kind: PersistentVolume
metadata: {name: archive}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  hostPath: {path: /srv/archive}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: archive}
spec:
  storageClassName: ""
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 1Gi}
---
apiVersion: v1
kind: Pod
metadata: {name: archive}
spec:
  nodeName: node01
  volumes:
    - {name: data, persistentVolumeClaim: {claimName: archive}}
  containers:
    - name: nginx
      image: nginx
      volumeMounts:
        - {name: data, mountPath: /usr/share/nginx/html}
EOF
