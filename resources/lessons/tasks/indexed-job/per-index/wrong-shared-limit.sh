echo '  backoffLimitPerIndex: 0' >> convert.yaml
kubectl replace --force -f convert.yaml
