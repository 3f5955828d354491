sed -i 's/^        securityContext:/&\n          runAsUser: 10001\n          runAsNonRoot: true/' status.yaml
kubectl apply -f status.yaml
