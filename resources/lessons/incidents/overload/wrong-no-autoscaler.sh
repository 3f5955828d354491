kubectl -n shop delete hpa search
kubectl -n shop scale deployment search --replicas=8
