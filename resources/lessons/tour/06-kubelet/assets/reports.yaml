apiVersion: v1
kind: Pod
metadata:
  name: reports
spec:
  containers:
    - name: nginx
      image: nginx
      volumeMounts:
        - name: reports
          mountPath: /usr/share/nginx/html
  volumes:
    - name: reports
      hostPath:
        path: /srv/reports
        type: Directory
