set -e
sed -i '/containerPort: 80/a\
        lifecycle:\
          preStop:\
            sleep: {seconds: 5}' web.yaml
kubectl apply -f web.yaml
kubectl rollout status deployment/web
