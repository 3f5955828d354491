sed "s/ADDRESS/$(kubectl get pod blue -o jsonpath='{.status.podIP}')/" slice.yaml | kubectl apply -f -
