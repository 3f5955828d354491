cat > /etc/kubernetes/pki/encryption.yaml <<EOF
# /etc/kubernetes/pki/encryption.yaml
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
  - resources: [secrets, configmaps]
    providers: [{aescbc: {keys: [{name: key1, secret: "$(openssl rand -base64 32)"}]}}, {identity: {}}]
EOF
