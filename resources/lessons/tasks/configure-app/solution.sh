# A file's name becomes the key, and the key becomes a file name in the volume.
kubectl create configmap site --from-file=/root/index.html
kubectl create secret generic api --from-literal=API_TOKEN=practice-only
# envFrom turns each key of the Secret into a variable.
kubectl patch deployment web -p '
spec:
  template:
    spec:
      volumes:
        - {name: site, configMap: {name: site}}
      containers:
        - name: nginx
          envFrom:
            - secretRef: {name: api}
          volumeMounts:
            - {name: site, mountPath: /usr/share/nginx/html}'
