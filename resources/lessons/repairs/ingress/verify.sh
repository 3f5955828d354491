. /opt/orrery/lesson.sh
address=$(field service/ingress-nginx-controller .spec.clusterIP -n ingress-nginx 2>/dev/null)
welcomes() { prints 'Welcome to nginx' curl -fs -m 1 -H "Host:$1" "http://$address"; }
backends() { kubectl -n shop get ingresses -o 'jsonpath={..backend.service.name}'; }
routed() { welcomes shop.example && prints '^(storefront ?)+$' backends; }
check 'The controller routes shop.example to Service storefront' routed
guard 'Service storefront responds on port 80' serves nginx storefront 80 storefront -n shop
guard 'No other host is routed to it' not welcomes other.example
