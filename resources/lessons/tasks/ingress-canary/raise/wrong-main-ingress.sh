kubectl annotate ingress shop --overwrite nginx.ingress.kubernetes.io/canary-weight=50
