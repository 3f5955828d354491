kubectl create priorityclass next-in-line --value=1000 --preemption-policy=Never
