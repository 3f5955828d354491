kubectl delete pod hello --now
kubectl set image --local -f hello.yaml server=nginx:1.27 -o yaml > new.yaml
mv new.yaml hello.yaml
kubectl create -f hello.yaml
