goal: Install the chart `orrery/nginx` as the release `<name>`, with the value `replicaCount` set to <count>.
command: helm install
level: 1
topics: [ckad/helm, cka/helm-kustomize]
view: helm
setup: repo
check: release_conforms <name> 'want(.status; "deployed"), accept(.chart; startswith("nginx-"); "nginx"), want("replicaCount"; .values.replicaCount | tonumber; <count>)'
answer: helm install <name> orrery/nginx --set replicaCount=<count>
note: The release's name comes before the chart's name.
alternative: |-
  echo 'replicaCount: <count>' | helm upgrade --install <name> orrery/nginx -f -
nearMiss: helm install <name> orrery/nginx --set replicas=<count>
