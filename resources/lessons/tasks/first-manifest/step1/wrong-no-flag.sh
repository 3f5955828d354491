kubectl apply -f hello.yaml
kubectl apply site.yaml || true
