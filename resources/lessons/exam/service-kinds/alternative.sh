# Imperative commands, port numbers, and the older Endpoints API.
k() { kubectl -n {{param.ns}} "$@"; }
k expose deployment web --type=NodePort
k patch service web --type=merge -p 'spec: { {{param.traffic.field}}: {{param.traffic.value}}, ports: [
  {name: a, port: 9000, targetPort: 8081}, {name: b, port: 80, targetPort: 8080, nodePort: {{param.nodePort}}}]}'
k create service clusterip store-{{param.peers}} --clusterip=None
k patch service store-{{param.peers}} -p 'spec: {publishNotReadyAddresses: true, selector: {app: store}}'
k create -f - <<'EOF'
{apiVersion: v1, kind: Service, metadata: {name: ledger}, spec: {ports: [{port: 80, targetPort: 7070}]}}
---
{apiVersion: v1, kind: Endpoints, metadata: {name: ledger},
  subsets: [{addresses: [{ip: 192.168.64.11}], ports: [{port: 7070}]}]}
EOF
k create service externalname accounts --external-name=ledger.{{param.ns}}.svc.cluster.local.
