. /opt/orrery/edge.sh
redirects() {
  local path
  for path in / /cart; do
    curl -si -m 2 -H Host:shop.example "http://$edge$path" | grep -Eiq '^location: https://shop.example(:443)?(/|\s*$)' && continue
    conforms ingresses '.items[].metadata | must(.annotations["nginx.ingress.kubernetes.io/ssl-redirect"] != "false";
      "has an Ingress \(.name) with the annotation nginx.ingress.kubernetes.io/ssl-redirect set to false")' &&
      found "An HTTP request for $path is not redirected to https://shop.example yet"
    return
  done
}
check 'HTTP redirects to HTTPS' redirects
guard 'Customers can verify the shop over HTTPS' trusted
guard 'The certificate has its own key, and at most 90 days' limited
