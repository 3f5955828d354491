kubectl exec deployment/web -- rm /ready || true
