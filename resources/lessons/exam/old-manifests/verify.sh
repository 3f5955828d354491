. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
# migrated KIND FILTER: the file's object is valid, and the filter is true of it and of the one in the cluster.
migrated() {
  yq "(., .items[]) | select(.kind == \"$1\")" news/app.yaml | kubectl apply --dry-run=server -o json -f - $ns |
    jq -e "$2" &&
    satisfies "$1/news" "$2" $ns
}
running() {
  migrated Deployment '.spec.template.spec.containers[0].resources.requests == {cpu: "100m", memory: "128Mi"}' &&
    rolled_out deployment/news 2 $ns && backs news news $ns
}
check 'The Deployment is migrated, and has 2 ready replicas' running
{{#hard}}
check 'Its pods select the stable label for the operating system' migrated Deployment \
  '.spec.template.spec.nodeSelector == {"kubernetes.io/os": "linux"}'
{{/hard}}
check 'The Ingress is migrated, with the path type {{param.path.type}}' migrated Ingress \
  '.spec.rules[0] | .host == "news.example" and (.http.paths | length == 1) and (.http.paths[0] | .path == "/today" and
    .pathType == "{{param.path.type}}" and (.backend.service | .name == "news" and
    (.port.name == "http" or .port.number == 80)))'
{{#hard}}
check 'It names its class in the field, and not in the annotation' migrated Ingress \
  '.spec.ingressClassName == "public" and .metadata.annotations["kubernetes.io/ingress.class"] == null'
{{/hard}}
check 'The HorizontalPodAutoscaler is migrated, with its metric and target' migrated HorizontalPodAutoscaler \
  '.spec | .scaleTargetRef == {apiVersion: "apps/v1", kind: "Deployment", name: "news"} and .minReplicas == 2 and
    .maxReplicas == 6 and ({cpu: .targetCPUUtilizationPercentage} + ([.metrics[]?.resource |
      {(.name): .target.averageUtilization}] | add)).{{param.metric.name}} == {{param.metric.target}}'
check 'The PodDisruptionBudget is migrated' migrated PodDisruptionBudget \
  '.spec | .maxUnavailable == 1 and .selector.matchLabels.app == "news"'
{{#hard}}
check 'version.txt has the version for {{param.lookup.kind}}' \
  test "$(sed 's/^apiVersion://' answers/version.txt 2>/dev/null | xargs)" = {{param.lookup.answer}}
{{/hard}}
