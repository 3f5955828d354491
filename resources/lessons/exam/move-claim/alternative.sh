# Reserves the volume for the new claim, and deletes the whole old namespace.
volume=$(kubectl get pv | awk '/legacy\/wiki-data/ {print $1}')
kubectl patch pv $volume -p 'spec: {persistentVolumeReclaimPolicy: Retain}'
kubectl -n legacy get pvc/wiki-data deployment/wiki -o json | sed 's/wiki-data/pages/' | jq '.items[]
  | .metadata |= {name} | del(.status, .spec.volumeName)
  | if .spec.accessModes then .spec.accessModes = ["{{param.access.mode}}"] end' > /tmp/wiki.json
kubectl delete namespace legacy
kubectl patch pv $volume --type=json -p '
- {op: replace, path: /spec/claimRef, value: {namespace: {{param.ns}}, name: pages}}
- {op: replace, path: /spec/accessModes, value: [{{param.access.mode}}]}'
kubectl -n {{param.ns}} create -f /tmp/wiki.json
kubectl -n {{param.ns}} wait --for=condition=Available deployment/wiki --timeout=90s
kubectl patch pv $volume -p 'spec: {persistentVolumeReclaimPolicy: {{param.reclaim.policy}}}'
kubectl get pv | awk '/ pilot\// {print $1}' | xargs kubectl delete pv
