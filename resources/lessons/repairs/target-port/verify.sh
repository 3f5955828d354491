. /opt/orrery/lesson.sh
check 'Service storefront responds with "open for orders"' serves 'open for orders' storefront 80 storefront -n shop
guard 'Deployment storefront has 2 ready, up-to-date replicas' rolled_out deployment/storefront 2 -n shop
