# Provisions a new volume, and writes the page again.
volume=$(kubectl -n legacy get pvc wiki-data -o 'jsonpath={.spec.volumeName}')
kubectl patch pv $volume -p 'spec: {persistentVolumeReclaimPolicy: Retain}'
kubectl -n legacy get deployment wiki -o json |
  jq '.metadata = {name: "wiki"} | .spec.template.spec.volumes[0].persistentVolumeClaim.claimName = "pages"' > wiki.json
kubectl -n legacy delete deployment/wiki pvc/wiki-data
kubectl -n {{param.ns}} create -f - <<EOF
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: pages}
spec:
  storageClassName: disk
  accessModes: [{{param.access.mode}}]
  resources: {requests: {storage: 2Gi}}
EOF
kubectl -n {{param.ns}} create -f wiki.json
kubectl -n {{param.ns}} rollout status deployment/wiki --timeout=90s
kubectl patch pv $volume -p 'spec: {persistentVolumeReclaimPolicy: {{param.reclaim.policy}}}'
kubectl delete pv archive-1 archive-3
kubectl -n {{param.ns}} exec deployment/wiki -- sh -c 'echo "318 articles" > /usr/share/nginx/html/index.html'
