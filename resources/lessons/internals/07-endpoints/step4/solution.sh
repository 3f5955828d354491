sed "s/ADDRESS/$(kubectl get pod blue -o jsonpath='{.status.podIP}')/" slice.yaml | kubectl apply -f -
kubectl label endpointslice legacy-1 kubernetes.io/service-name=legacy
