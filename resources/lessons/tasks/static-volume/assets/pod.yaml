apiVersion: v1
kind: Pod
metadata:
  name: archive
spec:
  containers:
  - name: nginx
    image: nginx
