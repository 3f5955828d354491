kubectl rollout restart deployments --namespace=checks
