sed -i 's/\[CREATE\]/[CREATE, UPDATE]/; s|\[pods\]|[pods, pods/ephemeralcontainers]|' policy.yaml
kubectl apply -f policy.yaml
