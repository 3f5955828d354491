goal: Update the container `nginx` of Deployment `<name>` to the image `<image>`.
command: kubectl set image
keywords: change the image tag or version
level: 1
topics: [cka/rollouts, ckad/rollouts]
view: controllers
setup: deployment <name> --image=<otherImage> --replicas=2
check: conforms deployment/<name> 'want(main.image; "<image>")'
answer: kubectl set image deploy/<name> nginx=<image>
note: Before the `=`, write the container's name, or `*` for all containers.
alternative: |-
  kubectl patch deploy <name> -p '{"spec": {"template": {"spec": {"containers": [{"name": "nginx", "image": "<image>"}]}}}}'
nearMiss: kubectl set image deploy/<name> <name>=<image>
