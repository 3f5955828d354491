echo '        securityContext: {runAsNonRoot: true}' >> worker.yaml
kubectl apply -f worker.yaml
