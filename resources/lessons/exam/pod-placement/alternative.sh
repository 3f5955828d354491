# Match expressions, tolerations by key, and a JSON manifest.
edit() { kubectl -n {{param.ns}} get "$1" -o json | jq 'del(.metadata.resourceVersion)' | jq ".spec.template.spec += {$2}" | kubectl replace -f -; }
spot='{key: "capacity", operator: "Exists"}'
is() { echo "{matchExpressions: [{key: \"$1\", operator: \"In\", values: [\"$2\"]}]}"; }
kubectl create -f - <<'EOF'
{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: interactive}, value: 5000,
  preemptionPolicy: {{param.priority.policy}}}
EOF
edit deployment/api "priorityClassName: \"interactive\", tolerations: [$spot], topologySpreadConstraints: [{maxSkew: 1,
  topologyKey: \"topology.kubernetes.io/zone\", whenUnsatisfiable: \"DoNotSchedule\", labelSelector: $(is app api)}]"
edit deployment/cache "tolerations: [$spot], affinity: { {{param.cache.kind}}: {
  requiredDuringSchedulingIgnoredDuringExecution: [
    {topologyKey: \"kubernetes.io/hostname\", labelSelector: $(is role database)}]}}"
edit daemonset/agent "tolerations: [$spot, {key: \"node-role.kubernetes.io/control-plane\", operator: \"Exists\"}]"
echo '{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "beacon", "namespace": "{{param.ns}}"},
  "spec": {"containers": [{"name": "web", "image": "nginx:1.27"}]}}' > /tmp/beacon.json
scp /tmp/beacon.json {{param.static}}:/etc/kubernetes/manifests/
