# Use your own name in place of hello.
kubectl rollout undo deployment hello
