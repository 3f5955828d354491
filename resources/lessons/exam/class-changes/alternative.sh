# Grows the volume under the old class, and then replaces the class with an edited copy.
k='kubectl -n {{param.ns}}'
$k create -f - <<< '{apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshot, metadata: {name: uploads-copy},
  spec: {source: {persistentVolumeClaimName: uploads}}}'
kubectl patch storageclass bulk -p 'allowVolumeExpansion: true'
$k patch pvc uploads --type=json -p '[{op: replace, path: /spec/resources/requests/storage, value: {{param.size}}}]'
sleep 20
kubectl get storageclass bulk -o json | jq '.metadata = {name: "bulk"} | .reclaimPolicy = "{{param.reclaim.policy}}"
  | .volumeBindingMode = "WaitForFirstConsumer"' > bulk.json
kubectl delete storageclass bulk
kubectl create -f bulk.json
kubectl get pv -o json | jq '.items[].spec.persistentVolumeReclaimPolicy = "{{param.reclaim.policy}}"' | kubectl replace -f -
kubectl annotate storageclass bulk storageclass.kubernetes.io/is-default-class=true
