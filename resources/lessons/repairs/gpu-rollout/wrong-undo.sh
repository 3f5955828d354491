kubectl -n shop rollout undo deployment/recommender
