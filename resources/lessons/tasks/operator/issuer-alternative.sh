kubectl apply -f - <<'EOF'
apiVersion: cert-manager.io/v1
kind: ClusterIssuer
metadata: {name: root}
spec:
  ca: {secretName: root}
EOF
