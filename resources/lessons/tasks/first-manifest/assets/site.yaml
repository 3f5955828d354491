apiVersion: v1
kind: Pod
metadata:
  name: front
spec:
  containers:
    - name: server
      image: httpd:2.4
      env:
        - name: COLOUR
          value: blue
