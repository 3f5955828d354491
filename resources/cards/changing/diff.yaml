goal: Applying `<name>.yaml` would change an image. Show the old and the new image, without applying the file.
command: kubectl diff
keywords: preview or compare changes
level: 2
topics: [ckad/rollouts]
view: api-server
setup: |
  manifest <name>.yaml create deployment <name> --image=<image>
  kubectl apply -f <name>.yaml
  sed -i 's/<image>/<otherImage>/' <name>.yaml
output:
  has:
    the image that runs now: lines <image>
    the image of <name>.yaml: lines <otherImage>
check: conforms deployment/<name> 'must(main.image | same("<image>"); "has been changed")'
answer: kubectl diff -f <name>.yaml
note: The server works out the result in a dry run. The exit code is 1 if there is a difference.
alternative: kubectl get deploy <name> -o yaml | diff - <name>.yaml
nearMiss: kubectl apply -f <name>.yaml --dry-run=server
