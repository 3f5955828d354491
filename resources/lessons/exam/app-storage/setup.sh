set -e
k='kubectl -n {{param.ns}}'
kubectl create namespace {{param.ns}}
$k create -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: photos}
spec:
  selector:
    matchLabels: {app: photos}
  template:
    metadata:
      labels: {app: photos}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: photos
        image: busybox
        command: [sleep, infinity]
        volumeMounts:
        - {name: data, mountPath: /data}
      volumes:
      - {name: data, emptyDir: {}}
EOF
$k rollout status deployment/photos
for album in 1 2 3 4 5 6 7 8; do echo "album $album $(uuidgen)"; done > /opt/orrery/catalog.db
$k exec -i deployment/photos -- sh -c 'cat > /data/catalog.db' < /opt/orrery/catalog.db
