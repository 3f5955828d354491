kubectl create deployment agent --image=busybox --replicas=3 --dry-run=client -o json -- sleep infinity |
  jq '.spec.template.spec.tolerations = [{operator: "Exists"}]' | kubectl create -f -
