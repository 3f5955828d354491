kubectl patch deployment checkout \
  -p '{"spec": {"template": {"spec": {"priorityClassName": "critical", "tolerations": [{"operator": "Exists"}]}}}}'
