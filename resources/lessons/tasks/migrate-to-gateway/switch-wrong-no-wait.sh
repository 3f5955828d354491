# The record is right, but customers still have the old address.
service=$(kubectl -n gateway-system get services -o 'jsonpath={.items[0].metadata.name}')
kubectl patch service shop-dns -p "{\"spec\": {\"externalName\": \"$service.gateway-system.svc.cluster.local\"}}"
kubectl delete ingresses storefront api
