# A number has no quotes.
kubectl patch deployment web -p '{"spec": {"revisionHistoryLimit": 4}}'
