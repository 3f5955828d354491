# Customers reach the green pods until the selector changes.
kubectl -n {{param.ns}} get deployment tickets-blue -o yaml | sed 's/blue/green/; s/nginx:1.26/nginx:{{param.tag}}/' |
  yq '.metadata = {"name": "tickets-green"}' | kubectl -n {{param.ns}} create -f -
kubectl -n {{param.ns}} expose deployment tickets-green --name=tickets-preview --port=80
kubectl -n {{param.ns}} patch service tickets-preview -p '
spec: {type: NodePort, ports: [{port: 80, nodePort: {{param.nodePort}}}]}'
kubectl -n {{param.ns}} patch service seats -p '
spec: {selector: {slot: green}, ports: [{port: 80, targetPort: {{param.port}}}]}'
kubectl -n {{param.ns}} set selector service tickets app=tickets,slot=blue
kubectl -n {{param.ns}} scale deployment seats-blue --replicas=0
