set -e
. /opt/orrery/lesson.sh
kubectl apply -f volume-snapshots.yaml
eventually kubectl apply -f csi-disk.yaml
kubectl -n kube-system rollout status deployment/csi-disk-controller
kubectl -n kube-system rollout status daemonset/csi-disk-node
kubectl apply -f - <<EOF
apiVersion: v1
kind: Pod
metadata: {name: store}
spec:
  volumes:
    - {name: data, persistentVolumeClaim: {claimName: data}}
  containers:
    - name: nginx
      image: nginx
      volumeMounts:
        - {name: data, mountPath: /data}
EOF
