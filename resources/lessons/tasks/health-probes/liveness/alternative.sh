kubectl get deployment web -o json | jq '.spec.template.spec.containers[0].livenessProbe =
  {httpGet: {path: "/healthz", port: "http"}, periodSeconds: 5, failureThreshold: 6} | del(.metadata.resourceVersion)' | kubectl replace -f -
