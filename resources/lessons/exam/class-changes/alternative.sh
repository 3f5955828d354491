# Grows the volume under the old class, replaces the class with an edited copy, and gives reports a new claim.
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
$k create -f - <<< '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: reports-2},
  spec: {storageClassName: bulk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}'
$k patch deployment reports -p 'spec: {template: {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: reports-2}}]}}}'
$k rollout status deployment/reports
kubectl annotate storageclass bulk storageclass.kubernetes.io/is-default-class=true
