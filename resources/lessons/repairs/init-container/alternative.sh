# A headless Service resolves to the pods' own addresses.
kubectl -n shop apply -f - <<'EOF'
apiVersion: v1
kind: Service
metadata: {name: backend}
spec:
  clusterIP: None
  selector: {app: backend}
  ports:
  - port: 80
EOF
