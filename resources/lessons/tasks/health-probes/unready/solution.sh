kubectl exec deployment/web -- rm /usr/share/nginx/html/ready
