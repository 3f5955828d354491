kubectl create priorityclass next-in-line --value=1000000 --preemption-policy=Never
