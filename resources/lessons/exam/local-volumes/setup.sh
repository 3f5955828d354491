set -e
. /opt/orrery/lesson.sh
ssh {{param.node}} 'mkdir -p /mnt/disks/tiles/public && cd /mnt/disks/tiles && echo private > index.html &&
  echo "4096 tiles" > public/index.html'
for node in node01 node02; do ssh $node mkdir -p /mnt/disks/spare; done
kubectl create -f - <<'EOF'
apiVersion: v1
kind: PersistentVolume
metadata: {name: spare}
spec:
  storageClassName: local-disk
  capacity: {storage: 2Gi}
  accessModes: [ReadWriteOnce, ReadOnlyMany]
  local: {path: /mnt/disks/spare}
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [{{param.node}}]}]
EOF
kubectl create namespace {{param.ns}}
kubectl -n {{param.ns}} create deployment tiles --image=nginx
kubectl -n {{param.ns}} expose deployment tiles --port=80
remember pv/spare .spec
