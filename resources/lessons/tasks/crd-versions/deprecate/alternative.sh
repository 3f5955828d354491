kubectl get crd caches.example.com -o json |
  jq '.spec.versions |= map(.deprecated = (.name == "v1alpha1"))' | kubectl replace -f -
