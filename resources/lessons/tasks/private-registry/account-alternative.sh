kubectl -n billing apply -f - <<'EOF'
apiVersion: v1
kind: ServiceAccount
metadata: {name: default}
imagePullSecrets:
- name: registry-login
EOF
