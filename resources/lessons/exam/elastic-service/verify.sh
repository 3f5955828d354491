. /opt/orrery/lesson.sh
ns={{param.ns}}
hpa() { satisfies hpa/search "$1" -n $ns; }
has_metrics() {
  satisfies deployment/search '[.spec.template.spec.containers[] | {(.name): .resources.requests.cpu}] | add
    == {app: "100m", shipper: "50m"}' -n $ns &&
    hpa '.status.currentReplicas >= 2 and any(.status.currentMetrics[]; .resource.current.averageUtilization != null)'
}
replaced() {
  rolled_out deployment/sessions 1 -n $ns && satisfies pods 'all(.items[]; .metadata.name != "sessions")' -n $ns &&
    satisfies deployment/sessions '.spec.template.spec.containers[0]
      | .image == "redis:7.4" and .args == ["--maxmemory", "48mb"]' -n $ns &&
    satisfies endpointslices 'any(.items[]; .ports[0].port == 6379 and any(.endpoints[]; .conditions.ready))' \
      -l kubernetes.io/service-name=sessions -n $ns
}
check 'The autoscaler has the right range and both targets' hpa '.spec
  | .scaleTargetRef.kind == "Deployment" and .scaleTargetRef.name == "search"
  and .minReplicas == 2 and .maxReplicas == {{param.max}} and ([.metrics[].resource | {(.name): .target}] | add
    | .cpu.averageUtilization == {{param.cpu}} and .memory.averageValue == "200Mi")'
check 'It may {{param.rate.text}} a minute' hpa '.spec.behavior.{{param.rate.direction}}
  | {type: "Pods", value: {{param.rate.pods}}, periodSeconds: 60} as $limit
  | any(.policies[]; . == $limit) and (.selectPolicy == "Min" or (.selectPolicy == "Max" and .policies == [$limit]))'
check 'It computes the CPU utilization of at least 2 replicas' has_metrics
check 'app has the liveness probe' satisfies deployment/search '.spec.template.spec.containers[]
  | select(.name == "app").livenessProbe | .periodSeconds == 5 and .failureThreshold == 2
  and ({{param.probe.test}}.port | . == 80 or . == "http")' -n $ns
{{#hard}}
check 'A Deployment has replaced the pod behind the Service sessions' replaced
check 'Its updates stop the old pod first' equals Recreate deployment/sessions .spec.strategy.type -n $ns
guard 'The Service sessions is unchanged' unchanged service/sessions .spec -n $ns
{{/hard}}
