echo '          readOnlyRootFileSystem: true' >> worker.yaml
kubectl apply -f worker.yaml || true
