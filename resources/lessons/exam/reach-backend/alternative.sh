k='kubectl -n {{param.ns}}'
$k delete service records
$k expose deployment records --port={{param.port}} --target-port=8000
$k get deployment portal -o yaml |
  yq '.spec.template.metadata.labels += {"{{param.label}}": "granted", "tier": "front"}' | $k replace -f -
$k apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: portal-egress}
spec:
  podSelector:
    matchExpressions:
    - {key: app, operator: In, values: [portal]}
  policyTypes: [Egress]
  egress:
  - to:
    - namespaceSelector:
        matchLabels: {kubernetes.io/metadata.name: kube-system}
      podSelector:
        matchLabels: {k8s-app: kube-dns}
    ports: [{port: 53, protocol: UDP}, {port: 53}]
  - to: [{podSelector: {matchLabels: {app: records}}}]
    ports: [{port: web}]
---
apiVersion: v1
kind: Service
metadata: {name: portal}
spec:
  type: NodePort
  sessionAffinity: ClientIP
  selector: {app: portal}
  ports:
  - {port: 80, nodePort: {{param.nodePort}}}
EOF
