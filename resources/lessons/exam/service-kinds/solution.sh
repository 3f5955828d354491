kubectl -n {{param.ns}} apply -f - <<'EOF'
# app=web alone would also select the pod of web-debug.
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  type: NodePort
  {{param.traffic.field}}: {{param.traffic.value}}
  selector: {app: web, track: stable}
  ports:
  - {name: http, port: 80, targetPort: http, nodePort: {{param.nodePort}}}
  - {name: admin, port: 9000, targetPort: admin}
---
# The name must be the StatefulSet's serviceName.
apiVersion: v1
kind: Service
metadata: {name: store-{{param.peers}}}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: store}
  ports: [{port: 80}]
---
# Without a selector, the endpoints are yours to write. The label and the port's name tie them to the Service.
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
{{#hard}}
---
# A CNAME is not completed with search domains, so it needs the full name.
apiVersion: v1
kind: Service
metadata: {name: accounts}
spec:
  type: ExternalName
  externalName: ledger.{{param.ns}}.svc.cluster.local
{{/hard}}
EOF
