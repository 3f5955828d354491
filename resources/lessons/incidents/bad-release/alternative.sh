# Sends requests only to the good revision, and rolls forward to its image at leisure.
hash=$(kubectl -n shop get replicasets -o wide --no-headers | grep :1.4 | sed 's/.*pod-template-hash=//')
kubectl -n shop set selector service storefront "app=storefront,pod-template-hash=$hash"
kubectl -n shop set image deployment/storefront storefront=registry.example/shop/storefront:1.4
kubectl -n shop rollout status deployment/storefront
sleep 5
kubectl -n shop set selector service storefront app=storefront
