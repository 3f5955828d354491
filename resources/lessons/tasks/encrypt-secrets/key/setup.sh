set -e
kubectl create namespace shop
kubectl -n shop create secret generic payment-key --from-literal=key=practice-4471
kubectl create secret generic mail-key --from-literal=key=practice-9024
cat > /etc/kubernetes/pki/encryption.yaml <<'EOF'
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
- resources: [secrets]
  providers:
  - secretbox:
      keys:
      - name: key1
        secret: KEY
  - identity: {}
EOF
chmod 600 /etc/kubernetes/pki/encryption.yaml
