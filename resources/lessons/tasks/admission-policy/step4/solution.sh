sed -i 's/\[CREATE\]/[CREATE, UPDATE]/' policy.yaml
kubectl apply -f policy.yaml
