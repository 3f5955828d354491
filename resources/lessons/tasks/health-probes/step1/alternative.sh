kubectl get deployment web -o json | jq '.spec.template.spec.containers[0] += {
  ports: [{name: "http", containerPort: 80}],
  startupProbe: {tcpSocket: {port: "http"}, periodSeconds: 2, failureThreshold: 30},
  readinessProbe: {httpGet: {path: "/ready", port: "http"}, periodSeconds: 5, failureThreshold: 1}
} | del(.metadata.resourceVersion)' | kubectl replace -f -
