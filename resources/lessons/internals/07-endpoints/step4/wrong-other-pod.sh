kubectl run other --image=nginx
kubectl wait --for=condition=Ready pod/other
sed "s/ADDRESS/$(kubectl get pod other -o jsonpath='{.status.podIP}')/" slice.yaml | kubectl apply -f -
kubectl label endpointslice legacy-1 kubernetes.io/service-name=legacy
