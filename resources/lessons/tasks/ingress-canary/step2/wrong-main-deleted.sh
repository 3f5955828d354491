# A canary alone serves nothing.
kubectl annotate ingress shop-canary --overwrite nginx.ingress.kubernetes.io/canary-weight=100
kubectl delete ingress shop
