kubectl annotate ingress edge --overwrite nginx.ingress.kubernetes.io/ssl-redirect=true
