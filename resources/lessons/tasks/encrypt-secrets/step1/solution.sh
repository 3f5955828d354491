cat > /etc/kubernetes/pki/encryption.yaml <<EOF
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
  - resources: [secrets]
    providers:
      - secretbox:
          keys:
            - {name: key1, secret: "$(head -c 32 /dev/urandom | base64)"}
      - identity: {}
EOF
chmod 600 /etc/kubernetes/pki/encryption.yaml
old=$(crictl ps -q --name kube-apiserver)
yq -i '.spec.containers[0].command += ["--encryption-provider-config=/etc/kubernetes/pki/encryption.yaml"]' \
  /etc/kubernetes/manifests/kube-apiserver.yaml
# Wait for the new API server, then write every Secret again.
until [ "$(crictl ps -q --name kube-apiserver)" != "$old" ] && kubectl get --raw /readyz; do sleep 5; done
kubectl get secrets -A -o json | kubectl replace -f -
