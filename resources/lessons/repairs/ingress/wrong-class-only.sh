# Turns the 404 into a 503.
kubectl -n shop patch ingress storefront -p '{"spec": {"ingressClassName": "nginx"}}'
