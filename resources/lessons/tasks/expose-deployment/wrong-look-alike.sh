kubectl run web --image=nginx
kubectl expose pod web --type=NodePort --port=8080 --target-port=80
kubectl patch service web -p '{"spec":{"ports":[{"port":8080,"nodePort":30080}]}}'
