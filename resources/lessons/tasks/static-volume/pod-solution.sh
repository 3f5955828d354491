kubectl apply -f - <<EOF
apiVersion: v1
kind: Pod
metadata: {name: archive}
spec:
  volumes:
    - {name: data, persistentVolumeClaim: {claimName: archive}}
  containers:
    - name: nginx
      image: nginx
      volumeMounts:
        - {name: data, mountPath: /usr/share/nginx/html}
EOF
