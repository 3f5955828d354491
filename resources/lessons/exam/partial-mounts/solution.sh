k='kubectl -n {{param.ns}}'
# subPath mounts one directory or file of a volume, and leaves the files around it visible.
$k patch deployment site -p '
spec:
  template:
    spec:
      volumes:
      - {name: content, persistentVolumeClaim: {claimName: content}}
      - {name: config, configMap: {name: site}}
      - name: site
        projected:
          sources:
          - configMap: {name: site, items: [{key: banner, path: banner}]}
          - secret: {name: site, items: [{key: key, path: api-key{{#hard}}, mode: 0400{{/hard}}}]}
          - downwardAPI: {items: [{path: pod, fieldRef: {fieldPath: {{param.field.path}}}}]}
      containers:
      - name: nginx
        volumeMounts:
        - {name: content, mountPath: /usr/share/nginx/html, subPath: {{param.folder}}, readOnly: true}
        - {name: config, mountPath: /etc/nginx/conf.d/status.conf, subPath: status.conf}
        - {name: site, mountPath: /etc/site}
{{#hard}}
        - {name: content, mountPath: /var/spool/site, subPathExpr: spool/$(POD)}
        env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
{{/hard}}
'
$k rollout status deployment/site
