kubectl get httproutes
