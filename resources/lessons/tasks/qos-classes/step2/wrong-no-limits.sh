sed -i 's/{.*0Mi}/{}/' pack.yaml
kubectl replace --force -f pack.yaml
