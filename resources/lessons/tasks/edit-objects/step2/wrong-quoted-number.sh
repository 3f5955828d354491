kubectl patch deployment web -p '{"spec": {"revisionHistoryLimit": "4"}}' || true
