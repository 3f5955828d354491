sed -i 's/OnFailure/Never/; s/^spec:/spec:\n  backoffLimit: 2/' parse.yaml
kubectl delete job parse
kubectl apply -f parse.yaml
