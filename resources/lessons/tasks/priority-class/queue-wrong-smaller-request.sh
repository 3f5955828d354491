kubectl set resources deployment reports --requests=cpu=10m
kubectl patch deployment reports -p '{"spec": {"template": {"spec": {"priorityClassName": "next-in-line"}}}}'
kubectl scale deployment checkout --replicas=0
