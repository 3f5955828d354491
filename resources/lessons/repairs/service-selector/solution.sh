# Select the label that the Deployment's pod template has.
kubectl -n shop set selector service storefront app=storefront
