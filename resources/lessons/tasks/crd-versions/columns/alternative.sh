kubectl get crd caches.example.com -o json |
  jq '.spec.versions[0].additionalPrinterColumns = [{name: "SHARDS", type: "integer", jsonPath: ".spec.shards"}]' | kubectl replace -f -
