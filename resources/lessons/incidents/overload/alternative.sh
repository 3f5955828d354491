# Fewer and larger pods.
kubectl -n shop set resources deployment search --requests=cpu=600m --limits=cpu=1
kubectl -n shop patch hpa search -p '{"spec": {"maxReplicas": 8}}'
