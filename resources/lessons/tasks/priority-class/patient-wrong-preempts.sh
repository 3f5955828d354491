kubectl create priorityclass next-in-line --value=1000
kubectl patch deployment reports -p '{"spec": {"template": {"spec": {"priorityClassName": "next-in-line"}}}}'
sleep 15
kubectl scale deployment checkout --replicas=0
