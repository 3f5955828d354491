# portal may also connect to port 443 of any address.
k='kubectl -n {{param.ns}}'
$k patch service records -p '
spec:
  selector: {app: records}
  ports:
  - {port: {{param.port}}, targetPort: web}'
$k patch deployment portal \
  -p '{"spec": {"template": {"metadata": {"labels": {"{{param.label}}": "granted", "tier": "front"}}}}}'
$k apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: portal-egress}
spec:
  podSelector:
    matchLabels: {app: portal}
  policyTypes: [Egress]
  egress:
  - to:
    - podSelector:
        matchLabels: {app: records}
    ports:
    - port: 8000
  - ports:
    - {port: 53, protocol: UDP}
    - {port: 53, protocol: TCP}
    - {port: 443}
EOF
$k create service nodeport portal --tcp=80:80 --node-port={{param.nodePort}}
$k patch service portal -p '{"spec": {"sessionAffinity": "ClientIP"}}'
