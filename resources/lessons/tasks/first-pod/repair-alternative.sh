kubectl create -f - <<'EOF'
apiVersion: v1
kind: Pod
metadata: {name: db}
spec:
  containers:
  - name: postgres
    image: docker.io/library/postgres:18
    env: [{name: POSTGRES_PASSWORD, value: another}]
EOF
