kubectl annotate ingress shop ssl-redirect-
