set -e
. /opt/orrery/lesson.sh
kubectl apply -f volume-snapshots.yaml
eventually kubectl apply -f csi-disk.yaml
rm volume-snapshots.yaml csi-disk.yaml
kubectl delete storageclass disk
kubectl create namespace {{param.ns}}
kubectl -n kube-system rollout status deployment/csi-disk-controller
kubectl -n kube-system rollout status daemonset/csi-disk-node
