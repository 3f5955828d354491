kubectl patch service docs --type=json -p '[{"op":"add","path":"/spec/ports/0/name","value":"http"}]'
kubectl apply -f - <<EOF
apiVersion: v1
kind: Secret
metadata: {name: certificate}
type: kubernetes.io/tls
data: {tls.crt: $(base64 -w0 shop.crt), tls.key: $(base64 -w0 shop.key)}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: shop}
spec:
  ingressClassName: nginx
  tls: [{hosts: [shop.example], secretName: certificate}]
  rules:
    - host: shop.example
      http:
        paths: [{path: /, pathType: Prefix, backend: {service: {name: shop, port: {number: 80}}}}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: docs}
spec:
  ingressClassName: nginx
  rules:
    - host: docs.example
      http:
        paths: [{path: /, pathType: ImplementationSpecific, backend: {service: {name: docs, port: {name: http}}}}]
EOF
