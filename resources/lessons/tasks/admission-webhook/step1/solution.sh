kubectl -n checks rollout restart deployment screen
