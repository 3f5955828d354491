sed -i 's,batch/v1beta1,v1,' agents.yaml
kubectl apply -f agents.yaml || true
