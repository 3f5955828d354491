kubectl -n billing apply -f - <<'EOF'
apiVersion: v1
kind: ServiceAccount
metadata: {name: default}
imagePullSecrets:
- name: registry-login
EOF
kubectl -n billing patch job export -p '{"spec": {"suspend": true}}'
sleep 10
kubectl -n billing patch job export -p '{"spec": {"suspend": false}}'
