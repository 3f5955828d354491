kubectl -n {{param.ns}} get pods -l role=clip -o custom-columns=:.metadata.name,:.status.qosClass |
  awk '$2 == "{{param.class.name}}" { print "pod/" $1 }' > answers/pods.txt
resources=/spec/containers/0/resources
kubectl -n {{param.ns}} patch pod encoder --subresource=resize --type=json -p "
- {op: replace, path: $resources/limits/cpu, value: {{param.cpu.limit}}}
- {op: replace, path: $resources/requests/cpu, value: {{param.cpu.request}}}"
kubectl -n {{param.ns}} get pod subtitles -o json | jq '.spec.containers[0].resources[].memory = "{{param.memory}}"' |
  kubectl replace --subresource=resize -f -
kubectl -n {{param.ns}} get deployment/mixer -o json | jq 'del(.metadata.resourceVersion)' |
  jq '.spec.template.spec |= (.initContainers[0].resources.limits = {cpu: "10m", memory: "16Mi"} |
    .containers[0] |= (del(.resources.requests) |
      .resizePolicy = [{resourceName: "memory", restartPolicy: "RestartContainer"}] |
      .env = [{name: "HEAP_MB",
        valueFrom: {resourceFieldRef: {containerName: "mixer", resource: "limits.memory", divisor: "1Mi"}}}]))' |
  kubectl replace -f -
