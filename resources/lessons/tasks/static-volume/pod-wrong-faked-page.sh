kubectl apply -f - <<EOF
apiVersion: v1
kind: PersistentVolume
metadata: {name: archive}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  local: {path: /srv/archive}
  nodeAffinity:
    required:
      nodeSelectorTerms:
        - matchExpressions:
            - {key: kubernetes.io/hostname, operator: In, values: [node01]}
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
  volumes:
    - {name: data, persistentVolumeClaim: {claimName: archive}}
  containers:
    - name: nginx
      image: nginx
      command: [sh, -c, "echo Annual reports > /usr/share/nginx/html/index.html; exec nginx -g 'daemon off;'"]
EOF
