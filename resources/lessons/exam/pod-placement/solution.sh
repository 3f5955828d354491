patch() { kubectl -n {{param.ns}} patch "$1" -p "spec: {template: {spec: {$2}}}"; }
# node02 is the only node of its zone, and has this taint.
spot='{key: capacity, value: spot, effect: NoSchedule}'

kubectl create priorityclass interactive --value=5000 --preemption-policy={{param.priority.policy}}
# matchLabelKeys leaves the pods of the old revision out of the count during the rollout.
patch deployment/api "priorityClassName: interactive, tolerations: [$spot], topologySpreadConstraints: [{
  topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule,
  labelSelector: {matchLabels: {app: api}}, matchLabelKeys: [pod-template-hash]}]"

patch deployment/cache "tolerations: [$spot], affinity: { {{param.cache.kind}}: {
  requiredDuringSchedulingIgnoredDuringExecution: [
    {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {role: database}}}]}}"

{{#hard}}
patch daemonset/agent "tolerations: [$spot, {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}]"

kubectl -n {{param.ns}} run beacon --image=nginx --dry-run=client -o yaml |
  ssh {{param.static}} 'mkdir -p /etc/kubernetes/manifests && cat > /etc/kubernetes/manifests/beacon.yaml'
{{/hard}}
