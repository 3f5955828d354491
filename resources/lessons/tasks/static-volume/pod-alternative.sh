kubectl create -f - <<EOF
apiVersion: v1
kind: Pod
metadata: {name: archive}
spec:
  volumes: [{name: pages, persistentVolumeClaim: {claimName: archive, readOnly: true}}]
  containers: [{name: web, image: "nginx:1.27", volumeMounts: [{name: pages, mountPath: /usr/share/nginx/html/}]}]
EOF
