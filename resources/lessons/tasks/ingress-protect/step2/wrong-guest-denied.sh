guest=$(kubectl get pod guest -o jsonpath='{.status.podIP}')
kubectl annotate ingress admin nginx.ingress.kubernetes.io/denylist-source-range=$guest/32
