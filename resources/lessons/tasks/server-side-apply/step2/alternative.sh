kubectl set image deployment/web nginx=nginx:1.27
kubectl apply --server-side -f web.yaml
