# Works until the next release changes the hash.
hash=$(kubectl -n shop get pods -o 'jsonpath={.items[0].metadata.labels.pod-template-hash}')
kubectl -n shop set selector service storefront "app=storefront,pod-template-hash=$hash"
