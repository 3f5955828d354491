kubectl -n billing patch deployment invoices -p 'spec: {template: {spec: {imagePullSecrets: [{name: registry-login}]}}}'
kubectl -n billing set image deployment/invoices '*=nginx:1.27-alpine'
