# Ends in the right state, after an outage.
kubectl delete ingresses storefront api
sleep 5
service=$(kubectl -n gateway-system get services -o 'jsonpath={.items[0].metadata.name}')
kubectl patch service shop-dns -p "{\"spec\": {\"externalName\": \"$service.gateway-system.svc.cluster.local\"}}"
