sed -i 's/backoffLimit: 0/maxFailedIndexes: 2/' convert.yaml
echo '  backoffLimitPerIndex: 0' >> convert.yaml
kubectl replace --force -f convert.yaml
