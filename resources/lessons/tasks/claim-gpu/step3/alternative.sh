kubectl patch deployment train -p '{"spec": {"replicas": 3}}'
