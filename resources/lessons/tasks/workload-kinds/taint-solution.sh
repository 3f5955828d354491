cat >> agent.yaml <<'EOF'
      tolerations:
      - key: node-role.kubernetes.io/control-plane
        effect: NoSchedule
EOF
kubectl apply -f agent.yaml
