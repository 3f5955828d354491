volume=$(kubectl -n legacy get pvc wiki-data -o 'jsonpath={.spec.volumeName}')
# This comes first: with the policy Delete, the data would go with the claim.
kubectl patch pv $volume -p 'spec: {persistentVolumeReclaimPolicy: Retain}'
kubectl -n legacy get deployment wiki -o json |
  jq '.metadata = {name: "wiki"} | .spec.template.spec.volumes[0].persistentVolumeClaim.claimName = "pages"' > wiki.json
kubectl -n legacy delete deployment/wiki pvc/wiki-data

# A Released volume still refers to its old claim, and binds to no other.
kubectl patch pv $volume -p 'spec: {claimRef: null, accessModes: [{{param.access.mode}}]}'
kubectl -n {{param.ns}} create -f - <<EOF
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: pages}
spec:
  storageClassName: disk
  volumeName: $volume
  accessModes: [{{param.access.mode}}]
  resources: {requests: {storage: 2Gi}}
EOF
kubectl -n {{param.ns}} create -f wiki.json
kubectl -n {{param.ns}} rollout status deployment/wiki --timeout=90s
kubectl patch pv $volume -p 'spec: {persistentVolumeReclaimPolicy: {{param.reclaim.policy}}}'

{{#hard}}
# The CLAIM column of "kubectl get pv" shows the former owners.
kubectl delete pv archive-1 archive-3
{{/hard}}
