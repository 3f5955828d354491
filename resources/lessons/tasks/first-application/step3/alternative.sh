wget -qO- "http://$(kubectl get service my-site-2 -o 'jsonpath={.spec.clusterIP}'):80/"
