set -e
. /opt/orrery/lesson.sh
kubectl apply -f volume-snapshots.yaml
eventually kubectl apply -f csi-disk.yaml
rm volume-snapshots.yaml csi-disk.yaml
kubectl create namespace legacy
kubectl create namespace {{param.ns}}
kubectl -n {{param.ns}} create service clusterip wiki --tcp=80
kubectl -n legacy create -f - <<'EOF'
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: wiki-data}
spec:
  storageClassName: disk
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 2Gi}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: wiki}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: wiki}}
  template:
    metadata: {labels: {app: wiki}}
    spec:
      volumes: [{name: data, persistentVolumeClaim: {claimName: wiki-data}}]
      containers:
      - {name: wiki, image: "nginx:1.27", volumeMounts: [{name: data, mountPath: /usr/share/nginx/html}]}
EOF
for entry in 1:pilot 2:audit 3:pilot; do
  kubectl create -f - <<EOF
apiVersion: v1
kind: PersistentVolume
metadata: {name: archive-${entry%:*}}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  hostPath: {path: /srv/archive-${entry%:*}}
  claimRef: {namespace: ${entry#*:}, name: data-${entry%:*}, uid: $(uuidgen)}
EOF
done
kubectl -n legacy rollout status deployment/wiki
kubectl -n legacy exec deployment/wiki -- sh -c 'echo "318 articles" > /usr/share/nginx/html/index.html'
field pvc/wiki-data .spec.volumeName -n legacy > /opt/orrery/volume
