# The rules for db open a range of ports that starts at 5432.
kubectl -n {{param.ns}} apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: default}
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
  egress:
  - to:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}
      podSelector: {matchLabels: {k8s-app: kube-dns}}
    ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: web}
spec:
  podSelector: {matchLabels: {tier: web}}
  egress:
  - {to: [{podSelector: {matchLabels: {tier: api}}}], ports: [{port: {{param.api.port}}}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: api}
spec:
  podSelector: {matchLabels: {tier: api}}
  ingress:
  - {from: [{podSelector: {matchLabels: {tier: web}}}], ports: [{port: {{param.api.port}}}]}
  egress:
  - {to: [{podSelector: {matchLabels: {tier: db}}}], ports: [{port: 5432, endPort: 5440}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: db}
spec:
  podSelector: {matchLabels: {tier: db}}
  ingress:
  - {from: [{podSelector: {matchLabels: {tier: api}}}], ports: [{port: 5432, endPort: 5440}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: scrapers}
spec:
  podSelector: {matchLabels: {tier: {{param.scraped.tier}}}}
  ingress:
  - from:
    - namespaceSelector: {matchLabels: {team: observability}}
      podSelector: {matchLabels: {role: scraper}}
    ports: [{port: 9090}]
EOF
