apiVersion: v1
kind: Pod
metadata: {name: store}
spec:
  volumes:
    - {name: data, persistentVolumeClaim: {claimName: data}}
  containers:
    - name: nginx
      image: nginx
      volumeMounts:
        - {name: data, mountPath: /data}
