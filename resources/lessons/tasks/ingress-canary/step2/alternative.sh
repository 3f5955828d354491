kubectl annotate ingress shop-canary nginx.ingress.kubernetes.io/canary- nginx.ingress.kubernetes.io/canary-weight- nginx.ingress.kubernetes.io/canary-weight-total-
kubectl delete ingress shop
