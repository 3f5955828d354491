kubectl -n shop rollout restart deployment/web
