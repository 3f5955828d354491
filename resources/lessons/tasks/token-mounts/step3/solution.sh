cat >> web.yaml <<'EOF'
              audience: ledger
              expirationSeconds: 900
EOF
kubectl apply -f web.yaml
