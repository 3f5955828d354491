. /opt/orrery/lesson.sh
fetch() { kubectl -n "$1" exec "$2" -- wget -q -T 1 -O - "http://${3:-storefront.shop}" 2>&1; }
dropped() { saying "A request from $1/$2 to ${3:-storefront} does not time out" prints 'timed out' fetch "$@"; }
others_dropped() { dropped shop guest && dropped shop batch && dropped shop-test client; }
address=$(kubectl -n shop get pods -l app=storefront -o 'jsonpath={.items[0].status.podIP}')
check 'client reaches storefront' prints nginx fetch shop client
guard 'Service storefront leads to the Deployment' backs storefront storefront -n shop
guard 'Requests from other pods time out, whatever their namespace' others_dropped
# A port that the policy allows would refuse the connection instead.
guard 'Requests to other ports time out' dropped shop client "$address:81"
