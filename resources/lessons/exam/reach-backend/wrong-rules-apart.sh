# As two rules, the destination and the port each allow too much.
k='kubectl -n {{param.ns}}'
$k delete service records
$k expose deployment records --port={{param.port}} --target-port=8000
$k patch deployment portal \
  -p '{"spec": {"template": {"metadata": {"labels": {"{{param.label}}": "granted", "tier": "front"}}}}}'
$k apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: portal-egress}
spec:
  podSelector: {matchLabels: {app: portal}}
  policyTypes: [Egress]
  egress:
  - to: [{podSelector: {matchLabels: {app: records}}}]
  - ports: [{port: 8000}, {port: 53, protocol: UDP}]
EOF
$k create service nodeport portal --tcp=80:80 --node-port={{param.nodePort}}
$k patch service portal -p '{"spec": {"sessionAffinity": "ClientIP"}}'
