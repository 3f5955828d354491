kubectl apply -f - <<'EOF'
apiVersion: v1
kind: Service
metadata: {name: store}
spec:
  clusterIP: None
  selector: {app: store}
  ports: [{port: 6379}]
EOF
