kubectl create priorityclass critical --value=100000
kubectl patch deployment checkout \
  -p '{"spec": {"template": {"spec": {"priorityClassName": "critical", "tolerations": [{"operator": "Exists"}]}}}}'
