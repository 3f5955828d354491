# Lets everyone in.
kubectl -n {{param.ns}} patch service quotes --type=merge -p 'spec: {ports: [{port: 80, targetPort: http}]}'
kubectl -n {{param.ns}} patch networkpolicy quotes --type=merge -p '
spec:
  ingress:
  - from:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: portal}}
      podSelector: {matchLabels: {role: client}}
    ports: [{port: 8080}]'
kubectl -n kube-system get {{param.proxy.object}} -o yaml |
  sed 's|{{param.proxy.bad}}|{{param.proxy.good}}|; /resourceVersion:/d' | kubectl replace -f -
kubectl -n kube-system rollout restart daemonset/kube-proxy
kubectl -n {{param.ns}} delete networkpolicy quotes
