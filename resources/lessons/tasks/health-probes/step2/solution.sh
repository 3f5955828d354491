# nginx now answers 404. The new container gets a fresh file system, and its command creates the file again.
kubectl exec deployment/web -- rm /usr/share/nginx/html/healthz
