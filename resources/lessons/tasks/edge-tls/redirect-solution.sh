kubectl annotate ingress shop nginx.ingress.kubernetes.io/ssl-redirect-
