kubectl create priorityclass next-in-line --value=1000 --preemption-policy=Never
kubectl set resources deployment reports --requests=cpu=10m
kubectl patch deployment reports -p '{"spec": {"template": {"spec": {"priorityClassName": "next-in-line"}}}}'
kubectl scale deployment checkout --replicas=0
