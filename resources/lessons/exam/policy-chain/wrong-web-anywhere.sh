# api admits a pod with the label app=web from any namespace.
k='kubectl -n {{param.ns}}'
kubectl -n front patch networkpolicy dns -p '
spec:
  egress:
  - to:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}
      podSelector: {matchLabels: {k8s-app: kube-dns}}
    ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]'
$k patch networkpolicy from-web -p '
spec:
  ingress:
  - from:
    - namespaceSelector: {}
      podSelector: {matchLabels: {app: web}}
    ports: [{port: 8080}]'
$k patch networkpolicy to-db --type=json -p '[{"op": "add", "path": "/spec/egress/0/to/0/namespaceSelector",
  "value": {"matchLabels": {"kubernetes.io/metadata.name": "data"}}}]'
kubectl -n data patch networkpolicy from-api --type=json -p '[{"op": "add",
  "path": "/spec/ingress/0/from/0/namespaceSelector",
  "value": {"matchLabels": {"kubernetes.io/metadata.name": "{{param.ns}}"}}}]'
$k patch networkpolicy from-monitor -p 'spec: {podSelector: {matchLabels: {app: api}}}'
