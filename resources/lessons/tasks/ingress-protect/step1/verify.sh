. /opt/orrery/lesson.sh
address=$(field service/ingress-nginx-controller .spec.clusterIP -n ingress-nginx)
get() { curl -si -m 1 -H 'Host: shop.example' "${@:2}" "http://$address$1"; }
challenges() {
  prints '^HTTP.* 401' get /admin &&
    saying 'A wrong password for /admin/users does not get a 401' prints '^HTTP.* 401' get /admin/users -u ada:guess
}
admits() { challenges && prints 'admin page' get /admin -u ada:practice && prints 'admin page' get /admin/users -u ada:practice; }
public() { prints 'shop page' get / && prints 'shop page' get /cart && prints 'shop page' get /administrators; }
check '/admin answers 401 without the password' challenges
check 'ada reaches the admin page' admits
guard 'No other user has a password' only_accounts ada default
guard 'The rest of the shop is public' public
