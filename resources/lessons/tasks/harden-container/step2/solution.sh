cat >> status.yaml <<'EOF'
          allowPrivilegeEscalation: false
          capabilities:
            drop: [ALL]
EOF
kubectl apply -f status.yaml
