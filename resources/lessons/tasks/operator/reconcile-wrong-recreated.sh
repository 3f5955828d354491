# The Secret outlives the Certificate, and the new one adopts the leaked key.
kubectl -n shop get certificate shop -o json | jq '{apiVersion, kind, spec, metadata: {name: "shop"}}' > /tmp/shop.json
kubectl -n shop delete certificate shop
kubectl -n shop create -f /tmp/shop.json
