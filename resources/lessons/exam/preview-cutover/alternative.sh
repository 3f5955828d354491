kubectl -n {{param.ns}} get service/seats -o json |
  jq '.spec.selector.slot = "green" | .spec.ports[0].targetPort = "web"' |
  kubectl replace -f -
kubectl -n {{param.ns}} patch deployment seats-blue -p 'spec: {replicas: 0}'
kubectl -n {{param.ns}} apply -f - <<'EOF'
apiVersion: v1
kind: Service
metadata: {name: tickets}
spec:
  selector: {app: tickets, slot: blue}
---
apiVersion: v1
kind: Service
metadata: {name: tickets-preview}
spec:
  type: NodePort
  selector: {app: tickets, slot: green}
  ports: [{port: 80, nodePort: {{param.nodePort}}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: tickets-green}
spec:
  replicas: 2
  selector:
    matchLabels: {app: tickets, slot: green}
  template:
    metadata:
      labels: {app: tickets, slot: green}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: tickets
        image: nginx:{{param.tag}}
        env: [{name: CURRENCY, value: EUR}]
EOF
