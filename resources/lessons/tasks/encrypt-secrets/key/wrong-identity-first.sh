cat > /etc/kubernetes/pki/encryption.yaml <<EOF
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
  - resources: [secrets]
    providers: [{identity: {}}, {aescbc: {keys: [{name: key1, secret: "$(openssl rand -base64 32)"}]}}]
EOF
