office=$(kubectl get pod office -o jsonpath='{.status.podIP}')
kubectl annotate ingress admin nginx.ingress.kubernetes.io/whitelist-source-range=$office
