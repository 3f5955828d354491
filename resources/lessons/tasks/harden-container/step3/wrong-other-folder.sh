printf '%s\n' '          readOnlyRootFilesystem: true' '        volumeMounts: [{name: page, mountPath: /tmp}]' \
  '      volumes: [{name: page, emptyDir: {}}]' >> status.yaml
kubectl apply -f status.yaml
