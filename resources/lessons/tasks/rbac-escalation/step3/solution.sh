sed -i 's/^  resources: \[clusterroles\]/&\n  resourceNames: [view]/' team-lead.yaml
kubectl apply -f team-lead.yaml
