kubectl -n sandbox create quota budget --hard=requests.memory=512Mi
kubectl -n sandbox create deployment web --image=nginx --replicas=2
kubectl -n sandbox set resources deployment web --requests=memory=64Mi --limits=memory=128Mi
