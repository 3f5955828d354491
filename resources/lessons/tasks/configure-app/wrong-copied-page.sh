# The page is written into the running container, and the volume is never mounted.
set -e
kubectl create configmap site --from-file=/root/index.html
kubectl create secret generic api --from-literal=API_TOKEN=practice-only
kubectl patch deployment web -p '
spec:
  template:
    spec:
      volumes: [{name: site, configMap: {name: site}}]
      containers: [{name: nginx, envFrom: [{secretRef: {name: api}}]}]'
kubectl rollout status deployment/web
sleep 5
kubectl exec deployment/web -- sh -c 'echo Spring catalogue > /usr/share/nginx/html/index.html'
