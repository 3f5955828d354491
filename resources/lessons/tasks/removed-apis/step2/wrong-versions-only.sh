sed -i -e 's,extensions/v1beta1,apps/v1,' -e 's,batch/v1beta1,batch/v1,' agents.yaml
kubectl apply -f agents.yaml || true
