# The container fails, and the kubelet retries it with a growing delay.
cat > init.yaml <<'EOF'
spec:
  template:
    spec:
      initContainers:
      - name: wait
        image: busybox
        command: [sh, -c, 'wget -qO /dev/null -T 2 http://stock/']
      - name: fetch
        image: busybox
        command: [wget, -O, /www/{{param.file}}, http://stock/{{param.file}}]
        volumeMounts: [{name: www, mountPath: /www}]
      containers:
      - name: web
        volumeMounts: [{name: www, mountPath: /www, readOnly: true}]
      volumes:
      - {name: www, emptyDir: { medium: Memory, sizeLimit: 8Mi }}
EOF
kubectl -n {{param.ns}} patch deployment catalog --patch-file=init.yaml
kubectl -n {{param.ns}}-test patch deployment catalog --patch-file=init.yaml
kubectl -n {{param.ns}} patch deployment labels --type=json -p '
- {op: replace, path: /spec/template/spec/initContainers/0/volumeMounts, value: [{name: work, mountPath: /work}]}'
