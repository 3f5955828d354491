. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
# template DEPLOYMENT FILTER: the filter is true of the spec of its pods.
template() { satisfies "deployment/$1" ".spec.template.spec | $2" $ns; }
# inside DEPLOYMENT CONTAINER COMMAND...
inside() { kubectl exec $ns "$(pods_of "$1" $ns | head -1)" -c "$2" -- "${@:3}"; }
address=$(field "pod/$(pods_of quotes $ns | head -1)" .status.podIP $ns 2>/dev/null)
gets_rates() {
  rolled_out deployment/quotes 1 $ns && inside quotes ambassador test -f /etc/nginx/conf.d/default.conf &&
    prints '^{{param.upstream.text}} ' inside quotes app wget -qO- -T 2 http://127.0.0.1:{{param.port}}/
}
key_is_private() {
  template quotes '[.volumes[] | select(tojson | contains("\"partner-key\"")).name] as $keys |
    [(.containers + .initContainers)[] | select(any(.volumeMounts[]?; .name | IN($keys[])) or
      ([.env, .envFrom] | tojson | contains("\"partner-key\""))).name] == ["ambassador"]'
}
is_local() { gets_rates && saying 'The node can connect to it' not curl -s -m 1 "http://$address:{{param.port}}/"; }
check 'The ConfigMap forwards to {{param.upstream.name}}' \
  prints 'proxy_pass +http://{{param.upstream.name}}\.partners[a-z.]*:8080' field configmap/ambassador '.data.default\.conf' $ns
check 'app gets the {{param.upstream.text}} rates through the ambassador' gets_rates
check 'Only the ambassador has the Secret' saying 'Another container has it, or the ambassador does not' key_is_private
check 'The ambassador answers only inside its pod' is_local
{{#hard}}
has_adapter() {
  saying 'The pod does not use the ConfigMap adapter' template quotes \
    'any(.. | objects | .configMap, .configMapRef, .configMapKeyRef; .name == "adapter")' &&
    inside quotes adapter true && prints '^quotes_currencies 12$' curl -fs -m 1 "http://$address:9100/metrics"
}
check 'The adapter serves the counters of app' has_adapter
{{/hard}}
guard 'The command of app is unchanged' \
  unchanged deployment/quotes '.spec.template.spec.containers[?(@.name=="app")].command' $ns
guard 'The namespace partners is unchanged' saying 'Its ConfigMap, Services or Deployment have changed' \
  unchanged configmaps,services,deployments '.items[*].data.default\.conf} {.items[*].spec' -n partners
