# Matches the prefix itself, but nothing below it.
kubectl annotate ingressclass legacy ingressclass.kubernetes.io/is-default-class-
kubectl annotate ingressclass nginx ingressclass.kubernetes.io/is-default-class=true
kubectl -n {{param.ns}} create secret tls site-tls --cert=/root/tls/site.crt --key=/root/tls/site.key
kubectl -n {{param.ns}} create ingress site \
  --rule='{{param.host}}/*=site:80,tls=site-tls' \
  --rule='{{param.host}}{{param.prefix}}=api:8080' \
  --rule='{{param.host}}/status{{param.status.star}}=status:9000' \
  --rule='*.{{param.host}}/*=preview:80'
kubectl -n {{param.ns}} create ingress parked --default-backend=parked:80
