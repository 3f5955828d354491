kubectl apply -f - <<'EOF'
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  name: shared-gpu
spec:
  devices:
    requests:
    - name: gpu
      exactly:
        deviceClassName: gpu.example.com
        count: 2
EOF
kubectl get deployment train -o yaml |
  sed 's/resourceClaimTemplateName: one-gpu/resourceClaimName: shared-gpu/; /resourceVersion:/d' | kubectl replace -f -
