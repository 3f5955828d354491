# The pod also sees the drafts, at another path.
k='kubectl -n {{param.ns}}'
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
        - {name: content, mountPath: /drafts, subPath: drafts, readOnly: true}
{{#hard}}
        - {name: content, mountPath: /var/spool/site, subPathExpr: spool/$(POD)}
        env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
{{/hard}}
'
$k rollout status deployment/site
