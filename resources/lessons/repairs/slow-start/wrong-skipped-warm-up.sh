kubectl -n shop get deployment storefront -o json | sed 's/sleep 20;/true sleep 20;/' | kubectl replace -f -
