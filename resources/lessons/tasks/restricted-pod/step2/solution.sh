cat >> worker.yaml <<'EOF'
          allowPrivilegeEscalation: false
          capabilities:
            drop: [ALL]
          seccompProfile:
            type: RuntimeDefault
EOF
kubectl apply -f worker.yaml
