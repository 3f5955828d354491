sed -i '/containerPort: 80/a\        readinessProbe: {httpGet: {port: 8080}}' web.yaml
kubectl apply -f web.yaml
