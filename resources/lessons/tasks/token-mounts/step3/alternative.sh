kubectl -n shop get deployment web -o json | jq 'del(.metadata.resourceVersion)' | jq '.spec.template.spec |= (
  .volumes = [{name: "identity", projected: {sources: [
    {serviceAccountToken: {audience: "ledger", expirationSeconds: 600, path: "ledger/token"}}]}}]
  | .containers[0].volumeMounts = [{name: "identity", mountPath: "/var/run/secrets", readOnly: true}])' | kubectl replace -f -
