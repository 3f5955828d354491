kubectl delete $(kubectl get pods -o name --field-selector 'status.phase!=Running')
