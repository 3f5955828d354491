kubectl patch deployment reports -p '{"spec": {"template": {"spec": {"priorityClassName": "critical"}}}}'
