kubectl -n shop rollout restart deployment inventory
