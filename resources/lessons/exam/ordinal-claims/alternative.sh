# Reserves the volume for the claim that the template creates, and derives journal from spool.
k='kubectl -n {{param.ns}}'
kubectl patch pv restored -p 'spec: {storageClassName: standard, claimRef: {namespace: {{param.ns}}, name: data-journal-0}}'
$k get statefulset spool -o json | jq '{apiVersion, kind, metadata: {name: "spool"}, spec}' > /tmp/spool.json
sed 's/spool/journal/; s/work/data/' /tmp/spool.json | jq '.spec.replicas = 2
  | .spec.persistentVolumeClaimRetentionPolicy = {whenScaled: "{{param.retention.scaled}}", whenDeleted: "{{param.retention.deleted}}"}' |
  $k create -f -
kubectl get pv -o json | jq '.items[] | select(.spec.claimRef.name == "work-spool-{{param.keep.ordinal}}")
  | .spec.persistentVolumeReclaimPolicy = "Retain"' | kubectl replace -f -
for ordinal in 1 2; do $k delete pvc work-spool-$ordinal; done
sed 's/1Gi/2Gi/' /tmp/spool.json | $k replace --force --cascade=orphan -f -
