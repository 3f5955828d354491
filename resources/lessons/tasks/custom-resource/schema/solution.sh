cat >> crd.yaml <<'EOF'
            properties:
              keep: {type: integer, minimum: 1}
EOF
kubectl apply -f crd.yaml
