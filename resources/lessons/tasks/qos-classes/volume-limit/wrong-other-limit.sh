sed -i '/ephemeral-storage/s/10Mi/50Mi/' pack.yaml
kubectl replace --force -f pack.yaml
