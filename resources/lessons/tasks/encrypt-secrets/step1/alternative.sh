cat > /etc/kubernetes/pki/encryption.yaml <<EOF
# /etc/kubernetes/pki/encryption.yaml
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
  - resources: [secrets, configmaps]
    providers: [{aescbc: {keys: [{name: key1, secret: "$(openssl rand -base64 32)"}]}}, {identity: {}}]
EOF
sed -i 's|- kube-apiserver$|&\n    - --encryption-provider-config=/etc/kubernetes/pki/encryption.yaml\n    - --encryption-provider-config-automatic-reload=true|' \
  /etc/kubernetes/manifests/kube-apiserver.yaml
sleep 60
kubectl annotate secrets --all -A rewritten=1
