cat > /etc/kubernetes/pki/encryption.yaml <<EOF
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
  - resources: [secrets]
    providers: [{identity: {}}, {aescbc: {keys: [{name: key1, secret: "$(openssl rand -base64 32)"}]}}]
EOF
sed -i 's|- kube-apiserver$|&\n    - --encryption-provider-config=/etc/kubernetes/pki/encryption.yaml|' \
  /etc/kubernetes/manifests/kube-apiserver.yaml
sleep 60
kubectl get secrets -A -o json | kubectl replace -f -
