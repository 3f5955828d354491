kubectl scale deployment batch --replicas=2
sleep 10
kubectl patch deployment checkout -p '{"spec": {"template": {"spec": {"priorityClassName": "critical"}}}}'
