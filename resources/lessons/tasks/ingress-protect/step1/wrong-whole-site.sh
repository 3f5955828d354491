echo "ada:$(openssl passwd -apr1 practice)" > auth
kubectl create secret generic admins --from-file=auth
kubectl annotate ingress shop nginx.ingress.kubernetes.io/auth-type=basic nginx.ingress.kubernetes.io/auth-secret=admins
