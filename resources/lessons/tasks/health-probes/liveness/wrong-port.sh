echo '        livenessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 5}' >> web.yaml
kubectl apply -f web.yaml
