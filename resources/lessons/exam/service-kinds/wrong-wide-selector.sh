# Also sends traffic to the debug pod.
kubectl -n {{param.ns}} apply -f - <<'EOF'
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  type: NodePort
  {{param.traffic.field}}: {{param.traffic.value}}
  selector: {app: web}
  ports:
  - {name: http, port: 80, targetPort: http, nodePort: {{param.nodePort}}}
  - {name: admin, port: 9000, targetPort: admin}
---
apiVersion: v1
kind: Service
metadata: {name: store-{{param.peers}}}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: store}
  ports: [{port: 80}]
---
apiVersion: v1
kind: Service
metadata: {name: ledger}
spec:
  ports: [{name: http, port: 80}]
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata:
  name: ledger-1
  labels: {kubernetes.io/service-name: ledger}
addressType: IPv4
ports: [{name: http, port: 7070}]
endpoints: [{addresses: [192.168.64.11]}]
---
apiVersion: v1
kind: Service
metadata: {name: accounts}
spec:
  type: ExternalName
  externalName: ledger.{{param.ns}}.svc.cluster.local
EOF
