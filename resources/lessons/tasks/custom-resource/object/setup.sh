cat > backup.yaml <<'EOF'
apiVersion: GROUP/VERSION
kind: KIND
metadata:
  name: nightly
spec:
  keep: 0
EOF
