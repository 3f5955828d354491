goal: Print only the name of the Secret from which Deployment `<name>` takes a variable.
command: kubectl get
level: 3
topics: [ckad/secrets, ckad/debugging]
view: api-server
setup: |
  for each in <secret> <otherSecret>; do kubectl create secret generic db-$each --from-literal=PASSWORD=x; done
  deployment <name>
  kubectl set env deployment/<name> --from=secret/db-<secret>
output:
  is:
    the name of that Secret: lines db-<secret>
answer: kubectl get deploy <name> -o jsonpath='{..secretKeyRef.name}'
note: Two dots search at every depth, so you do not need the long path to `env`.
alternative: kubectl get deploy <name> -o json | jq -r '.spec.template.spec.containers[].env[].valueFrom.secretKeyRef.name'
nearMiss: kubectl get secrets -o name
