kubectl create configmap site --from-file=/root/index.html --from-literal=token=practice-only
kubectl create secret generic api --from-literal=UNUSED=1
kubectl patch deployment web -p '
spec:
  template:
    spec:
      volumes: [{name: site, configMap: {name: site}}]
      containers:
        - name: nginx
          envFrom: [{secretRef: {name: api}}]
          env: [{name: API_TOKEN, valueFrom: {configMapKeyRef: {name: site, key: token}}}]
          volumeMounts: [{name: site, mountPath: /usr/share/nginx/html}]'
