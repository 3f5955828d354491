# The second range has no client yet.
office=$(kubectl get pod office -o jsonpath='{.status.podIP}')
kubectl annotate ingress admin nginx.ingress.kubernetes.io/allowlist-source-range=$office/32,192.0.2.0/24
