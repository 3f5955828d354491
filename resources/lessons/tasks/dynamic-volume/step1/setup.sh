set -e
. /opt/orrery/lesson.sh
kubectl apply -f volume-snapshots.yaml
eventually kubectl apply -f csi-disk.yaml
kubectl -n kube-system rollout status deployment/csi-disk-controller
kubectl -n kube-system rollout status daemonset/csi-disk-node
kubectl apply -f pod.yaml
