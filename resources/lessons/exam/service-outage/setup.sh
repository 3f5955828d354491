set -e
. /opt/orrery/lesson.sh
kubectl create namespace {{param.ns}}
kubectl create namespace portal
eventually kubectl -n portal run client --image=busybox -l role=client -- sleep infinity
kubectl -n portal run guest --image=busybox -l role=guest -- sleep infinity
kubectl run client --image=busybox -l role=client -- sleep infinity
kubectl -n {{param.ns}} create -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: quotes}
spec:
  replicas: 2
  selector: {matchLabels: {app: quotes}}
  template:
    metadata: {labels: {app: quotes}}
    spec:
      containers:
      - name: quotes
        image: busybox
        command: [sh, -c, 'hostname > /tmp/index.html; httpd -p 9100 -h /tmp; exec httpd -f -p 8080 -h /tmp']
        ports: [{name: http, containerPort: 8080}]
EOF
kubectl -n {{param.ns}} rollout status deployment/quotes
kubectl -n portal wait --for=condition=Ready pods --all
{{#hard}}
kubectl -n kube-system get {{param.proxy.object}} -o yaml |
  sed 's|{{param.proxy.good}}|{{param.proxy.bad}}|; /resourceVersion:/d' | kubectl replace -f -
kubectl -n kube-system delete pods -l k8s-app=kube-proxy
{{/hard}}
kubectl -n {{param.ns}} create -f - <<'EOF'
apiVersion: v1
kind: Service
metadata: {name: quotes}
spec:
  selector: {app: quotes}
  ports: [{{param.service.bad}}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: quotes}
spec:
  podSelector: {}
  ingress:
  - from:
    - namespaceSelector: {matchLabels: { {{param.policy.namespace}} }}
      podSelector: {matchLabels: {role: {{param.policy.role}}}}
    ports: [{port: {{param.policy.port}}}]
EOF
remember deployment/quotes .spec.template.spec -n {{param.ns}}
remember namespace/portal .metadata.labels
remember pod/client .metadata.labels -n portal
