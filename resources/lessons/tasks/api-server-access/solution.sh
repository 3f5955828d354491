kubectl delete clusterrolebinding wallboard
cat > /etc/kubernetes/pki/authentication.yaml <<'EOF'
apiVersion: apiserver.config.k8s.io/v1
kind: AuthenticationConfiguration
anonymous:
  enabled: true
  conditions: [{path: /livez}, {path: /readyz}, {path: /healthz}]
EOF
# One flag takes the place of the other.
sed -i 's|--token-auth-file=.*|--authentication-config=/etc/kubernetes/pki/authentication.yaml|' \
  /etc/kubernetes/manifests/kube-apiserver.yaml
rm /etc/kubernetes/pki/tokens.csv
