echo practice-only > API_TOKEN
kubectl create configmap site --from-file=/root/index.html
kubectl create secret generic api --from-file=API_TOKEN
kubectl patch deployment web -p '
spec:
  template:
    spec:
      volumes: [{name: site, configMap: {name: site}}]
      containers:
        - name: nginx
          envFrom: [{secretRef: {name: api}}]
          volumeMounts: [{name: site, mountPath: /usr/share/nginx/html}]'
