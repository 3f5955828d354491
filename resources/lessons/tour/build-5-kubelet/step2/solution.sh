cat pinned.yaml
kubectl apply -f pinned.yaml
kubectl get pods -o wide
