kubectl run other --image=nginx --labels=app=other
kubectl create service nodeport other --tcp=80 --node-port=30080
