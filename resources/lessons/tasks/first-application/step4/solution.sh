# Use your own name in place of hello.
kubectl set image deployment hello nginx=nginx:1.277
