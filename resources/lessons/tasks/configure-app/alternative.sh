kubectl create configmap site --from-file=page=/root/index.html
kubectl apply -f - <<EOF
apiVersion: v1
kind: Secret
metadata: {name: api}
stringData: {token: practice-only}
EOF
kubectl patch deployment web -p '
spec:
  template:
    spec:
      volumes:
        - {name: pages, projected: {sources: [{configMap: {name: site}}]}}
      containers:
        - name: nginx
          env:
            - {name: API_TOKEN, valueFrom: {secretKeyRef: {name: api, key: token}}}
          volumeMounts:
            - {name: pages, mountPath: /usr/share/nginx/html/index.html, subPath: page}'
