# The CRDs, then the programs with their permissions and webhooks.
kubectl apply -f /root/cert-manager
# Until the webhook answers, the API server refuses all objects of the new kinds.
kubectl -n cert-manager rollout status deployment/cert-manager-webhook
