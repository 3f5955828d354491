# The new pod does not fit either, so the scheduler deletes one of lower priority.
kubectl patch deployment checkout -p '{"spec": {"template": {"spec": {"priorityClassName": "critical"}}}}'
