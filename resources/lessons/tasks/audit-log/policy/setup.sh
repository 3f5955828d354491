set -e
kubectl create namespace shop
kubectl -n shop create secret generic payment-key --from-literal=key=practice-4471
cat > /etc/kubernetes/pki/audit.yaml <<'EOF'
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
- level: LEVEL
  resources:
  - group: ""
    resources: [RESOURCE]
EOF
