goal: Create the Deployment that `<name>.yaml` describes.
command: kubectl apply
level: 1
topics: [ckad/workloads]
view: controllers
setup: manifest <name>.yaml create deployment <name>-<secret> --image=<image>
check: saying 'The Deployment of <name>.yaml does not exist' satisfies deployments 'any(.items[]; .metadata.name == "<name>-<secret>")'
answer: kubectl apply -f <name>.yaml
note: |-
  `apply` also updates the object after you edit the file. `create` refuses to do that.
alternative: kubectl create -f - < <name>.yaml
nearMiss: kubectl apply -f <name>.yaml --dry-run=server
