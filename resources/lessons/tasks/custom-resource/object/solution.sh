cat > backup.yaml <<'EOF'
apiVersion: ops.example.com/v1
kind: Backup
metadata:
  name: nightly
spec:
  keep: 7
EOF
kubectl apply -f backup.yaml
