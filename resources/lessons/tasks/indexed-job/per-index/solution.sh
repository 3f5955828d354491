sed -i 's/backoffLimit:/backoffLimitPerIndex:/' convert.yaml
kubectl replace --force -f convert.yaml
