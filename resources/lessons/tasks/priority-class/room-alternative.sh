kubectl patch deployment checkout -p '{"spec": {"replicas": 0}}'
