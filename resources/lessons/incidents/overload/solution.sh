# The autoscaler is at its maximum, and would undo any scaling beyond it. Raise that first.
kubectl -n shop patch hpa search -p '{"spec": {"maxReplicas": 12}}'
# Throttled pods understate their load, so do not wait for it to get there in steps.
kubectl -n shop scale deployment search --replicas=8
kubectl -n shop rollout status deployment/search
