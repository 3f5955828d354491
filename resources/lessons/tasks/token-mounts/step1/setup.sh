set -e
. /opt/orrery/lesson.sh
kubectl create namespace shop
kubectl -n shop create serviceaccount inventory
kubectl -n shop create deployment web --image=nginx --save-config
kubectl -n shop create deployment inventory --image=nginx --dry-run=client -o json |
  jq '.spec.template.spec.serviceAccountName = "inventory"' | kubectl create -f -
kubectl -n shop wait --for=condition=Available deployments --all --timeout=120s
