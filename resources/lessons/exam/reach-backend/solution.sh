k='kubectl -n {{param.ns}}'
# The selector must match the pods, and a named targetPort must be a name that they declare.
$k patch service records -p '
spec:
  selector: {app: records}
  ports:
  - {port: {{param.port}}, targetPort: web}'
# records-clients asks for both labels. In the template, they also reach replacement pods.
$k patch deployment portal \
  -p '{"spec": {"template": {"metadata": {"labels": {"{{param.label}}": "granted", "tier": "front"}}}}}'
# A policy sees the pod's port, not the Service's. DNS needs a rule of its own.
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
EOF
{{#hard}}
# This command selects app=portal, and can set the node port.
$k create service nodeport portal --tcp=80:80 --node-port={{param.nodePort}}
$k patch service portal -p '{"spec": {"sessionAffinity": "ClientIP"}}'
{{/hard}}
