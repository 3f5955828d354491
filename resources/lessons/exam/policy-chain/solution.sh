k='kubectl -n {{param.ns}}'
# Queries go to the pods labelled k8s-app=kube-dns, over UDP first.
kubectl -n front patch networkpolicy dns -p '
spec:
  egress:
  - to:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}
      podSelector: {matchLabels: {k8s-app: kube-dns}}
    ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]'
# A policy sees the pod's port, not the Service's.
$k patch networkpolicy from-web -p '
spec:
  ingress:
  - from:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: front}}
      podSelector: {matchLabels: {app: web}}
    ports: [{port: 8080}]'
# A pod selector alone means the policy's own namespace, and an empty namespace selector means all.
$k patch networkpolicy to-db --type=json -p '[{"op": "add", "path": "/spec/egress/0/to/0/namespaceSelector",
  "value": {"matchLabels": {"kubernetes.io/metadata.name": "data"}}}]'
kubectl -n data patch networkpolicy from-api --type=json -p '[{"op": "add",
  "path": "/spec/ingress/0/from/0/namespaceSelector",
  "value": {"matchLabels": {"kubernetes.io/metadata.name": "{{param.ns}}"}}}]'
{{#hard}}
# spec.podSelector names the pods that are protected, not their clients.
$k patch networkpolicy from-monitor -p 'spec: {podSelector: {matchLabels: {app: api}}}'
{{/hard}}
