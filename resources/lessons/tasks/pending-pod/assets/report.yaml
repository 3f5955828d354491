apiVersion: v1
kind: Pod
metadata:
  name: report
spec:
  containers:
    - name: report
      image: nginx:1.27
      resources:
        requests:
          cpu: 100
