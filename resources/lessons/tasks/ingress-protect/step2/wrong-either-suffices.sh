office=$(kubectl get pod office -o jsonpath='{.status.podIP}')
kubectl annotate ingress admin nginx.ingress.kubernetes.io/allowlist-source-range=$office/32 \
  nginx.ingress.kubernetes.io/satisfy=any
