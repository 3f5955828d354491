kubectl patch poddisruptionbudget web -p '{"spec": {"minAvailable": 0}}'
