kubectl create priorityclass next-in-line --value=1000 --preemption-policy=Never
kubectl patch deployment reports -p '{"spec": {"template": {"spec": {"priorityClassName": "next-in-line"}}}}'
# The new pod stays Pending, and no pod of batch is touched.
sleep 15
# The scheduler retries waiting pods in the order of their priority.
kubectl scale deployment checkout --replicas=0
