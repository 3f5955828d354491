kubectl apply -f - <<EOF
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: storefront}
spec:
  parentRefs: [{name: shop, sectionName: web}]
  rules: [{backendRefs: [{name: storefront, port: 80}]}]
EOF
