kubectl apply -f hello.yaml
kubectl run front --image=httpd:2.4
