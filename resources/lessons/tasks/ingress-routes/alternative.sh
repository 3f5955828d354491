kubectl patch service docs --type=json -p '[{"op":"add","path":"/spec/ports/0/name","value":"http"}]'
kubectl apply -f - <<EOF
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
