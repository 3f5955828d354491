for pair in blue:3 green:1; do
  kubectl patch deployment "${pair%:*}" -p "spec: {replicas: ${pair#*:}, template: {metadata: {labels: {live: 'yes'}}}}"
done
kubectl patch service shop --type=json -p '[{"op":"replace","path":"/spec/selector","value":{"live":"yes"}}]'
