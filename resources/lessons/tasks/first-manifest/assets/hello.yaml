apiVersion: v1
kind: Pod
metadata:
  name: hello
spec:
  containers:
    - name: server
      image: nginx:1.26
