set -e
helm -n shop rollback storefront 1
helm -n shop upgrade storefront orrery/nginx --version 1.1.0 --set fullnameOverride=storefront,replicaCount=2
