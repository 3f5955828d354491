apiVersion: v1
kind: Pod
metadata:
  name: second
spec:
  containers:
    - name: web
      image: nginx
