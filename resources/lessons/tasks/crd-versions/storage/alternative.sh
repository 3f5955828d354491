kubectl get crd caches.example.com -o json |
  jq '.spec.versions |= map(.storage = (.name == "v1"))' | kubectl replace -f -
kubectl label cache sessions migrated=true
