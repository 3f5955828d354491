echo refused > ~/answer
kubectl run first --image=nginx
