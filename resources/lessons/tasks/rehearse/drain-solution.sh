set -e
sed -i 's/minAvailable: 3/maxUnavailable: 1/' web.yaml
kubectl apply -f web.yaml
