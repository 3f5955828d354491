# An ordinary pod with the name of a mirror pod.
patch() { kubectl -n {{param.ns}} patch "$1" -p "spec: {template: {spec: {$2}}}"; }
spot='{key: capacity, value: spot, effect: NoSchedule}'
kubectl create priorityclass interactive --value=5000 --preemption-policy={{param.priority.policy}}
patch deployment/api "priorityClassName: interactive, tolerations: [$spot], topologySpreadConstraints: [{
  topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule,
  labelSelector: {matchLabels: {app: api}}, matchLabelKeys: [pod-template-hash]}]"
patch deployment/cache "tolerations: [$spot], affinity: { {{param.cache.kind}}: {
  requiredDuringSchedulingIgnoredDuringExecution: [
    {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {role: database}}}]}}"
patch daemonset/agent "tolerations: [$spot, {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}]"
kubectl -n {{param.ns}} run beacon-{{param.static}} --image=nginx
