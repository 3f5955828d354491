set -e
sed -i '/containerPort: 80/a\
        readinessProbe:\
          httpGet: {port: http}' web.yaml
kubectl apply -f web.yaml
kubectl rollout status deployment/web
