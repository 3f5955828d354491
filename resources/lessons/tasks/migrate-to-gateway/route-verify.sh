. /opt/orrery/lesson.sh
address=$(field gateway/shop '.status.addresses[0].value')
get() { curl -s -m 1 -H "Host: ${2:-shop.example}" -w ' %{http_code}' "http://$address$1" | tr -d '\n'; }
storefront() { prints '^storefront 200$' get / && prints '^storefront 200$' get /apiary; }
api() { prints '^orders 200$' get /api/orders && prints '^stock 200$' get /api/stock/7; }
check 'The Gateway shop is programmed' equals True gateway/shop '.status.conditions[?(@.type=="Programmed")].status'
check 'Paths under /api reach api, without that prefix' api
check 'Other paths reach storefront' storefront
check 'Other hosts get 404' prints ' 404$' get / other.example
guard 'No customer has lost a request' not prints LOST kubectl logs customers
