. /opt/orrery/migration.sh
api() { answers /api/orders orders && answers /api/stock/7 stock; }
check 'Paths under /api reach api, without that prefix' api
guard 'The Gateway shop listens on port 80' programmed
guard 'Other paths reach storefront' storefront
guard 'Other hosts get 404' other_hosts
guard 'The Ingresses are as they were' ingresses_are_kept
guard 'No customer has lost a request' nothing_lost
