sed -i 's/^        securityContext:/&\n          runAsNonRoot: true/' status.yaml
kubectl apply -f status.yaml
