set -e
kubectl create -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: site}
spec:
  replicas: 2
  selector:
    matchLabels: {tier: front}
  template:
    metadata:
      labels: {tier: front}
    spec:
      containers:
      - {name: site, image: 'localhost:5000/site:1.0', imagePullPolicy: Always}
EOF
