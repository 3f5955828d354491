image=$(kubectl -n shop get pods -l app=api -o jsonpath='{.items[0].status.containerStatuses[0].imageID}')
kubectl -n shop set image deployment/api "api=$image"
kubectl -n shop rollout status deployment/api
