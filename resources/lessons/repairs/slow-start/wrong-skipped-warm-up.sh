kubectl -n shop get deployment storefront -o json | jq 'del(.metadata.resourceVersion)' | sed 's/sleep 20;/true sleep 20;/' | kubectl replace -f -
