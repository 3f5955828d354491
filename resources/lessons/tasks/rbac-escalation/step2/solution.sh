sed -i 's/, escalate//' team-lead.yaml
kubectl apply -f team-lead.yaml
