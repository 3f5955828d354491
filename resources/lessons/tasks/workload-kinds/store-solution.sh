# This becomes the claims data-store-0 and data-store-1.
cat >> store.yaml <<'EOF'
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 100Mi}}
EOF
kubectl apply -f store.yaml
