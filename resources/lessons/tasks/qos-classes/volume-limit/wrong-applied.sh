sed -i '/sizeLimit/s/10Mi/50Mi/' pack.yaml
kubectl apply -f pack.yaml || true
