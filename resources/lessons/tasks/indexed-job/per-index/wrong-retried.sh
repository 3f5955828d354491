sed -i 's/backoffLimit: 0/backoffLimitPerIndex: 1/' convert.yaml
kubectl replace --force -f convert.yaml
