set -e
. /opt/orrery/lesson.sh
sed -i "/NUM_DEVICES/s/'8'/'2'/" dra-gpu.yaml
kubectl apply -f dra-gpu.yaml
eventually prints node01 kubectl get resourceslices
kubectl create namespace shop
kubectl -n shop apply -f - <<'EOF'
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  name: one-gpu
spec:
  spec:
    devices:
      requests:
      - name: gpu
        exactly:
          deviceClassName: gpu.example.com
EOF
kubectl -n shop create deployment recommender --image=nginx:1.26 --replicas=0
kubectl -n shop patch deployment recommender -p '
spec:
  template:
    spec:
      resourceClaims:
      - {name: gpu, resourceClaimTemplateName: one-gpu}
      containers:
      - name: nginx
        resources:
          claims: [{name: gpu}]'
kubectl -n shop scale deployment recommender --replicas=2
kubectl -n shop rollout status deployment/recommender
kubectl -n shop set image deployment/recommender nginx=nginx:1.27
eventually prints Pending kubectl -n shop get pods
