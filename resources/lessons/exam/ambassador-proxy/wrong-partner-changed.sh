# Also switches off the partner's check of the key.
sed -i 's/LISTEN_ADDRESS_AND_PORT/127.0.0.1:{{param.port}}/' ambassador.conf
sed -i 's/SERVICE_HOST_AND_PORT/{{param.upstream.name}}.partners:8080/' ambassador.conf
kubectl -n {{param.ns}} create configmap ambassador --from-file=default.conf=ambassador.conf
kubectl -n {{param.ns}} patch deployment quotes --type=json -p '
- {op: remove, path: /spec/template/spec/containers/0/volumeMounts}
- {op: add, path: /spec/template/spec/volumes/-, value: {name: config, configMap: {name: ambassador}}}
- op: add
  path: /spec/template/spec/containers/-
  value:
    name: ambassador
    image: nginx
    volumeMounts:
    - {name: config, mountPath: /etc/nginx/conf.d}
    - {name: key, mountPath: /etc/partner}'
{{#hard}}
kubectl -n {{param.ns}} patch deployment quotes -p '
spec:
  template:
    spec:
      containers:
      - name: app
        volumeMounts: [{name: stats, mountPath: /stats}]
      - name: adapter
        image: busybox
        command: [sh, /script/adapter.sh]
        volumeMounts:
        - {name: stats, mountPath: /input}
        - {name: script, mountPath: /script}
      volumes:
      - {name: stats, emptyDir: {}}
      - {name: script, configMap: {name: adapter}}'
{{/hard}}
kubectl -n partners get configmap rates -o yaml | sed 's/return 403/return 200/' | kubectl replace -f -
