set -e
. /opt/orrery/lesson.sh
pod=$(pods_of web)
kubectl create -f - <<EOF
apiVersion: v1
kind: Event
metadata: {name: probe}
involvedObject: {kind: Pod, namespace: default, name: $pod}
source: {component: kubelet}
reason: Killing
message: "Liveness probe failed. Container nginx failed liveness probe, will be restarted"
EOF
kubectl exec "$pod" -- sh -c 'kill 1' || true
