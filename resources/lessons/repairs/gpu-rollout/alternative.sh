kubectl -n shop patch deployment recommender -p '{"spec": {"strategy": {"rollingUpdate": {"maxUnavailable": "50%"}}}}'
