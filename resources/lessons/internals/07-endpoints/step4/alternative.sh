sed -i -e "s/ADDRESS/$(kubectl get pod blue -o jsonpath='{.status.podIP}')/" \
  -e 's,name: legacy-1,{name: mine\, labels: {kubernetes.io/service-name: legacy}},' slice.yaml
kubectl create -f slice.yaml
