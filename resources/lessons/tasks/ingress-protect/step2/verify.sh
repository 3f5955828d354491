. /opt/orrery/lesson.sh
address=$(field service/ingress-nginx-controller .spec.clusterIP -n ingress-nginx)
from() { kubectl exec "$1" -- curl -si -m 1 -H 'Host: shop.example' "${@:3}" "http://$address$2"; }
check 'guest gets a 403, even with the password' prints '^HTTP.* 403' from guest /admin -u ada:practice
check 'So does any other client' saying 'A request from the node with the password does not get a 403' \
  prints '^HTTP.* 403' curl -si -m 1 -H 'Host: shop.example' -u ada:practice "http://$address/admin"
guard 'office reaches the admin page with the password' prints 'admin page' from office /admin -u ada:practice
guard 'office needs the password' prints '^HTTP.* 401' from office /admin
guard 'The rest of the shop is public' prints 'shop page' from guest /cart
