kubectl delete deployment train
kubectl create deployment train --image=nginx --replicas=3
kubectl patch deployment train -p '
spec:
  template:
    spec:
      resourceClaims:
      - {name: gpu, resourceClaimName: shared-gpu}
      containers:
      - name: nginx
        resources:
          claims: [{name: gpu}]'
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
EOF
