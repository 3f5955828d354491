goal: Make kubectl confirm that the rollout of Deployment `<name>` has finished successfully.
command: kubectl rollout status
level: 1
topics: [cka/rollouts, ckad/rollouts]
view: api-server
setup: deployment <name> --replicas=2
output:
  has:
    the confirmation that the rollout of <name> has finished: lines '<name> successfully rolled out'
answer: kubectl rollout status deploy/<name>
note: The command waits, and fails if the rollout passes its deadline. That is useful in scripts.
alternative: kubectl rollout status deployment <name> --watch=false
nearMiss: kubectl rollout history deploy/<name>
