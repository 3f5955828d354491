kubectl run mine --image=httpd --labels=app=web
orrery-debug step replicaset-controller
kubectl describe pod mine | grep -E 'Controlled By|Image:'
