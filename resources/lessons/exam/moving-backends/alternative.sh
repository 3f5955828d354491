# Changes the types in place, and writes a new slice.
k='kubectl -n {{param.ns}}'
$k patch service billing --type=merge -p '{"spec": {"type": "ClusterIP", "externalName": null,
  "selector": {"app": "billing"}, "ports": [{"port": 80, "targetPort": 8080}]}}'
$k patch service labels --type=merge -p '{"spec": {"type": "ExternalName", "selector": null,
  "externalName": "printer.printing.svc.cluster.local."}}'
$k delete service/cache endpointslice/rates-1
$k create -f - <<'EOF'
apiVersion: v1
kind: Service
metadata: {name: cache}
spec: {clusterIP: None, selector: {app: cache}}
---
apiVersion: v1
kind: Service
metadata: {name: control}
spec: {clusterIP: None, selector: {run: scheduler}}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: outside, labels: {kubernetes.io/service-name: rates}}
addressType: IPv4
ports: [{name: http, port: {{param.port}}}]
endpoints: [{addresses: [192.168.64.10], conditions: {ready: true}}]
EOF
