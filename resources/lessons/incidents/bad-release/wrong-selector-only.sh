# Stops the errors, but leaves the release half rolled out and the Service tied to one revision.
hash=$(kubectl -n shop get replicasets -o wide --no-headers | grep :1.4 | sed 's/.*pod-template-hash=//')
kubectl -n shop rollout pause deployment/storefront
kubectl -n shop set selector service storefront "app=storefront,pod-template-hash=$hash"
