set -e
for pair in blue:nginx green:httpd; do
  kubectl apply -f - <<EOF
apiVersion: apps/v1
kind: Deployment
metadata: {name: ${pair%:*}}
spec:
  replicas: 2
  selector:
    matchLabels: {app: shop, track: ${pair%:*}}
  template:
    metadata:
      labels: {app: shop, track: ${pair%:*}}
    spec:
      containers:
        - {name: web, image: ${pair#*:}}
EOF
done
kubectl expose deployment blue --name=shop --port=80
. /opt/orrery/lesson.sh
remember deployments/blue ..image
remember deployments/green ..image
