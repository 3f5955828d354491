kubectl patch deployment green -p '{"spec":{"replicas":3}}'
kubectl expose deployment green --name=shop --port=80 --dry-run=client -o yaml | kubectl replace -f -
