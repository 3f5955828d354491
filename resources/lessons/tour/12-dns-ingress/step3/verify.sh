. /opt/orrery/lesson.sh
routes() {
  kubectl get namespace ingress-nginx || found 'No Ingress controller is installed.' || return
  rolled_out deployment/ingress-nginx-controller 1 -n ingress-nginx &&
    curl -fsS -m 1 -H 'Host: shop.example' "http://$(field service/ingress-nginx-controller .spec.clusterIP -n ingress-nginx)"
}
check 'Ingress web exists' kubectl get ingress web
check 'The controller routes shop.example to web' routes
