. /opt/orrery/lesson.sh
address=$(field service/ingress-nginx-controller .spec.clusterIP -n ingress-nginx)
from() { kubectl exec "$1" -- curl -si -m 1 -H 'Host: shop.example' "${@:3}" "http://$address$2"; }
refuses_guest() {
  prints '^HTTP.* 403' from guest /admin -u ada:practice && prints '^HTTP.* 403' from guest /admin/users -u ada:practice
}
# Two clients cannot stand for every address, so read the list too.
refuses_others() {
  saying 'A request from the node with the password does not get a 403' \
    prints '^HTTP.* 403' curl -si -m 1 -H 'Host: shop.example' -u ada:practice "http://$address/admin" &&
    saying 'No allowlist holds the address of office alone' satisfies ingresses '[.items[].metadata.annotations // {}
      | to_entries[] | select(.key | test("/(allow|white)list-source-range$")).value | splits("[, ]+") | rtrimstr("/32")]
      - [""] | unique == ["'"$(field pod/office .status.podIP)"'"]'
}
check 'guest gets a 403, even with the password' refuses_guest
check 'So does any other client' refuses_others
guard 'office reaches the admin page with the password' prints 'admin page' from office /admin -u ada:practice
guard 'office needs the password' prints '^HTTP.* 401' from office /admin
guard 'The rest of the shop is public' prints 'shop page' from guest /cart
