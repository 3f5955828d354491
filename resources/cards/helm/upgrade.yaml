goal: Set `replicaCount` to <count> in the release `<name>` of `orrery/nginx`, and keep its other values.
command: helm upgrade
level: 2
topics: [ckad/helm, cka/helm-kustomize]
view: helm
setup: |
  repo
  helm install <name> orrery/nginx --set owner=<secret>
check: release_conforms <name> 'want("replicaCount"; .values.replicaCount | tonumber; <count>), must(.values.owner == "<secret>"; "has lost its earlier values")'
answer: helm upgrade <name> orrery/nginx --reuse-values --set replicaCount=<count>
note: Without `--reuse-values`, an upgrade that sets any value forgets the earlier values.
alternative: helm get values <name> -o yaml | helm upgrade <name> orrery/nginx -f - --set replicaCount=<count>
nearMiss: helm upgrade <name> orrery/nginx --set replicaCount=<count>
