# Rewrites the volumes in one pass, frees the released one completely, and runs the pod again without its claim.
kubectl get pv permits deeds minutes spare -o json | jq '.items[] |= (.spec.persistentVolumeReclaimPolicy = "Retain" |
  if .metadata.name == "permits" then .spec += {storageClassName: "fast", accessModes: ["ReadWriteOnce", "ReadOnlyMany"]}
  elif .metadata.name == "deeds" then .metadata.labels.year = "{{param.year}}"
  elif .metadata.name == "minutes" then del(.spec.claimRef)
  else .spec.claimRef = {kind: "PersistentVolumeClaim", namespace: "{{param.ns}}", name: "ballots"} end)' |
  kubectl replace -f -
kubectl -n {{param.ns}} delete pods --all
kubectl -n {{param.ns}} run proofreader --image=nginx
