# A new Ingress without a class gets the default, so change that first.
kubectl annotate ingressclass legacy ingressclass.kubernetes.io/is-default-class-
kubectl annotate ingressclass nginx ingressclass.kubernetes.io/is-default-class=true

kubectl -n {{param.ns}} create secret tls site-tls --cert=/root/tls/site.crt --key=/root/tls/site.key
# A trailing * makes the path type Prefix; without it, the type is Exact. Ports are those of the Services.
kubectl -n {{param.ns}} create ingress site \
  --rule='{{param.host}}/*=site:80,tls=site-tls' \
  --rule='{{param.host}}{{param.prefix}}*=api:8080' \
  --rule='{{param.host}}/status{{param.status.star}}=status:9000'{{#hard}} \
  --rule='*.{{param.host}}/*=preview:80'{{/hard}}
{{#hard}}
# An Ingress with a default backend and no rules takes what nothing else matches.
kubectl -n {{param.ns}} create ingress parked --default-backend=parked:80
{{/hard}}
