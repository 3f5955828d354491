kubectl delete ingresses storefront api
