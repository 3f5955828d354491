goal: Roll Deployment `<name>` back to revision 1. It has 3 revisions.
command: kubectl rollout undo
level: 2
topics: [cka/rollouts, ckad/rollouts]
view: controllers
setup: |
  deployment <name> --image=<image>
  revise <name> <otherImage> nginx:1.26
check: conforms deployment/<name> 'must(main.image | same("<image>"); "does not have the template of revision 1")'
answer: kubectl rollout undo deploy/<name> --to-revision=1
note: A second plain `undo` would only return to where you started.
alternative: kubectl set image deploy/<name> nginx=<image>
nearMiss: kubectl rollout undo deploy/<name>
