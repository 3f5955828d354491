kubectl apply -f team-lead.yaml
