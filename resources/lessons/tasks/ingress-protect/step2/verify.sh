. /opt/orrery/admin.sh
office=$(field pod/office .status.podIP)
from() { kubectl exec "$1" -- curl -si -m 1 -H 'Host: shop.example' "${@:3}" "http://$address$2"; }
# Two clients cannot stand for every address, so read the list too.
lists_office() {
  conforms ingresses '[.items[].metadata.annotations // {}
    | to_entries[] | select(.key | test("^nginx.ingress.kubernetes.io/(allow|white)list-source-range$")).value | splits("[, ]+")] - [""]
    | must(. != []; "has no Ingress with the annotation nginx.ingress.kubernetes.io/allowlist-source-range yet"),
      must(map(rtrimstr("/32")) | unique == ["'"$office"'"]; "has an allowlist with \(join(" and ")). The pod office alone is '"$office"'/32")'
}
refuses_others() {
  gets 403 'With the password, guest' from guest /admin -u ada:practice &&
    gets 403 'For /admin/users, guest' from guest /admin/users -u ada:practice &&
    gets 403 'With the password, the node' get /admin -u ada:practice
}
check 'The allowlist holds only the address of office' lists_office
check 'Other clients get a 403, even with the password' refuses_others
guard 'office reaches the admin page with the password' saying 'office does not get the page. Its address must be in the allowlist' \
  prints 'admin page' from office /admin -u ada:practice
guard 'office needs the password' gets 401 'Without the password, office' from office /admin
guard 'The rest of the shop is public' public
guard 'The pod guest can use the shop' saying 'guest does not get the page /cart. Only the Ingress admin should limit its clients' \
  prints 'shop page' from guest /cart
