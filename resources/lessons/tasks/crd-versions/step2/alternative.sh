kubectl get crd caches.example.com -o json |
  jq '.spec.versions |= [.[0] + {name: "v1", storage: false}, .[0]]' | kubectl replace -f -
