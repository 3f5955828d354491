set -e
sed -i '/containerPort: 80/a\
        readinessProbe:\
          httpGet: {port: http}\
        lifecycle:\
          preStop:\
            sleep: {seconds: 5}' web.yaml
kubectl apply -f web.yaml
kubectl rollout status deployment/web
