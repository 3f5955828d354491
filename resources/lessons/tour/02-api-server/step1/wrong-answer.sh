kubectl get --raw /api/v1/namespaces/default
kubectl api-resources --api-group=apps
kubectl get --raw /api/v1/namespaces/default/services/web:80/proxy/ > page.html
kubectl get pods --as=jane
echo authentication > ~/answer
