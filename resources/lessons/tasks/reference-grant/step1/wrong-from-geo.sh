kubectl apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1beta1
kind: ReferenceGrant
metadata: {name: maps, namespace: geo}
spec:
  from:
  - {group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: geo}
  to:
  - {group: "", kind: Service, name: tiles}
EOF
