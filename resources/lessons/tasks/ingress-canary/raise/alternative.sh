kubectl annotate ingress shop-canary --overwrite nginx.ingress.kubernetes.io/canary-weight-total=400
