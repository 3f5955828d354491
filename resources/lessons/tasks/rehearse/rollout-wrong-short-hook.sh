sed -i '/containerPort: 80/a\        lifecycle: {preStop: {sleep: {seconds: 1}}}' web.yaml
kubectl apply -f web.yaml
