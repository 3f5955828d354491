kubectl patch deployment web -p '{"revisionHistoryLimit": 4}'
