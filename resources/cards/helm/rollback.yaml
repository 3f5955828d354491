goal: Roll the release `<name>` back to revision 1. It has 3 revisions.
command: helm rollback
level: 2
topics: [ckad/helm, cka/helm-kustomize]
view: helm
setup: |
  repo
  for each in <secret> <otherSecret> <thirdSecret>; do helm upgrade --install <name> orrery/nginx --set owner=$each; done
check: release_conforms <name> 'must(.values.owner == "<secret>" and .revision > 3; "has not returned to the values of revision 1")'
answer: helm rollback <name> 1
note: A rollback adds a new revision. Without a number, it goes back by one revision.
alternative: helm get values <name> --revision 1 -o yaml | helm upgrade <name> orrery/nginx -f -
nearMiss: helm rollback <name>
