service=$(kubectl -n gateway-system get services -o 'jsonpath={.items[0].metadata.name}')
kubectl patch service shop-dns -p "{\"spec\": {\"externalName\": \"$service.gateway-system.svc.cluster.local\"}}"
# Customers keep the old address for up to 30 seconds.
sleep 45
