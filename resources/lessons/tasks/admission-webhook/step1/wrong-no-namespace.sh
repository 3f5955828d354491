kubectl rollout restart deployment screen || true
