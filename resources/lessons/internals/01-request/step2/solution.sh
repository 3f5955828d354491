echo created > ~/answer
kubectl run first --image=nginx
