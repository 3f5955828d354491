sed -i 's/{.*10Mi}/{}/' pack.yaml
kubectl replace --force -f pack.yaml
