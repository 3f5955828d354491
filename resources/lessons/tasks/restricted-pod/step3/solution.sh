echo '          readOnlyRootFilesystem: true' >> worker.yaml
kubectl apply -f worker.yaml
