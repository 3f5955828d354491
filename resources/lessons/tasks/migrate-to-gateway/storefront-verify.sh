. /opt/orrery/migration.sh
check 'shop.example reaches storefront through the Gateway' storefront
guard 'Other hosts get 404' other_hosts
guard 'The Ingresses are as they were' ingresses_are_kept
guard 'No customer has lost a request' nothing_lost
