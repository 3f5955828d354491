# No projected volume: each file is mounted by itself.
k='kubectl -n {{param.ns}}'
$k patch deployment site -p '
spec:
  template:
    spec:
      volumes:
      - {name: claim, persistentVolumeClaim: {claimName: content}}
      - {name: map, configMap: {name: site}}
      - {name: key, secret: {secretName: site, defaultMode: 256}}
      - {name: info, downwardAPI: {items: [{path: value, fieldRef: {fieldPath: {{param.field.path}}}}]}}
      containers:
      - name: nginx
        env: [{name: ME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}, {name: FOLDER, value: {{param.folder}}}]
        volumeMounts:
        - {name: claim, mountPath: /usr/share/nginx/html, subPathExpr: $(FOLDER), readOnly: true}
        - {name: claim, mountPath: /var/spool/site, subPathExpr: spool/$(ME)}
        - {name: map, mountPath: /etc/nginx/conf.d/status.conf, subPath: status.conf}
        - {name: map, mountPath: /etc/site/banner, subPath: banner}
        - {name: key, mountPath: /etc/site/api-key, subPath: key}
        - {name: info, mountPath: /etc/site/pod, subPath: value}'
