. /opt/orrery/lesson.sh
show_expected
ns='-n {{param.ns}}'
# migrated KIND CONDITIONS: the file's object is valid, and it and the one in the cluster meet the conditions.
migrated() {
  local object
  object=$(yq "(., .items[]) | select(.kind == \"$1\")" news/app.yaml | kubectl apply --dry-run=server -o json -f - $ns) ||
    found "app.yaml has no $1 that the API server accepts; expected a valid one in a served version" || return
  json_conforms "The $1 in app.yaml" "$2" "$object" && conforms "$1/news" "$2" $ns
}
running() {
  migrated Deployment 'want(main.resources.requests; {cpu: "100m", memory: "128Mi"})' &&
    rolled_out deployment/news 2 $ns && backs news news $ns
}
check 'The Deployment is migrated, and has 2 ready replicas' running
{{#hard}}
check 'Its pods select the stable label for the operating system' migrated Deployment \
  'want(pod.nodeSelector; {"kubernetes.io/os": "linux"})'
{{/hard}}
check 'The Ingress is migrated, with the path type {{param.path.type}}' migrated Ingress '.spec.rules[0] |
  want(.host; "news.example"), want("paths"; [.http.paths[].path]; ["/today"]), (.http.paths[0] | want(.pathType; "{{param.path.type}}"),
    want(.backend.service.name; "news"), accept(.backend.service.port; .name == "http" or .number == 80; "http or 80"))'
{{#hard}}
check 'It names its class in the field, and not in the annotation' migrated Ingress \
  'want(.spec.ingressClassName; "public"), want(.metadata.annotations["kubernetes.io/ingress.class"]; null)'
{{/hard}}
check 'The HorizontalPodAutoscaler is migrated, with its metric and target' migrated HorizontalPodAutoscaler '.spec |
  want(.scaleTargetRef; {apiVersion: "apps/v1", kind: "Deployment", name: "news"}), want(.minReplicas; 2), want(.maxReplicas; 6),
  want("{{param.metric.name}} utilization target"; ({cpu: .targetCPUUtilizationPercentage} + ([.metrics[]?.resource |
    {(.name): .target.averageUtilization}] | add)).{{param.metric.name}}; {{param.metric.target}})'
check 'The PodDisruptionBudget is migrated' migrated PodDisruptionBudget \
  '.spec | want(.maxUnavailable; 1), want("selector for app"; .selector.matchLabels.app; "news")'
{{#hard}}
check 'version.txt has the version for {{param.lookup.kind}}' file_holds answers/version.txt {{param.lookup.answer}} \
  "$(sed 's/^apiVersion://' answers/version.txt 2>/dev/null | xargs)"
{{/hard}}
