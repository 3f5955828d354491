kubectl patch deployment web -p '
spec: {template: {spec: {containers: [{name: nginx, ports: [{name: http, containerPort: 80}]}]}}}'
kubectl expose deployment web --type=NodePort --port=8080 --target-port=http
kubectl patch service web -p '{"spec":{"ports":[{"port":8080,"nodePort":30080}]}}'
