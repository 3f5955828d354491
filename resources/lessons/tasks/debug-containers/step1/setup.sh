set -e
kubectl apply -f - <<'EOF'
apiVersion: v1
kind: Pod
metadata: {name: api}
spec:
  volumes: [{name: data, emptyDir: {}}]
  initContainers:
  - name: prepare
    image: busybox
    command: [sh, -c, 'hostname | md5sum | cut -c1-12 > /data/build']
    volumeMounts: [{name: data, mountPath: /data}]
  containers:
  - {name: server, image: traefik/whoami, volumeMounts: [{name: data, mountPath: /data}]}
EOF
kubectl wait --for=condition=Ready pod/api
