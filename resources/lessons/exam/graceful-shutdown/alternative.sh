kubectl -n {{param.ns}} get deployment/checkout -o json | jq 'del(.metadata.resourceVersion)' |
  jq '.spec.template.spec |= (.terminationGracePeriodSeconds = {{param.pause}} + {{param.drain}} | .containers[0] += {
    startupProbe: {httpGet: {path: ("{{param.marker}}" | ltrimstr("/tmp")), port: 8000}, periodSeconds: 3, failureThreshold: 20},
    lifecycle: {preStop: {exec: {command: ["sh", "-c", "echo draining; rm {{param.marker}} && sleep {{param.pause}}"]}}}})' |
  kubectl replace -f -
kubectl -n {{param.ns}} get deployment/packer -o json | jq 'del(.metadata.resourceVersion)' |
  jq '.spec.template.spec.containers[0] += {
    command: ["sh", "-c", "echo starting; exec /scripts/packer.sh"],
    lifecycle: {postStart: {exec: {command: ["sh", "/scripts/register.sh"]}}},
    terminationMessagePolicy: "FallbackToLogsOnError"}' |
  kubectl replace -f -
