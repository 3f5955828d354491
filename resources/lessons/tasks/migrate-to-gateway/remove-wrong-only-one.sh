kubectl delete ingress storefront
