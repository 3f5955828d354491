k='kubectl -n {{param.ns}}'
# One volume with two directories, and the template in a variable.
$k patch deployment tracker --type=json --patch-file /dev/stdin <<'EOF'
- {op: add, path: /spec/template/spec/volumes, value: [{name: shared, emptyDir: {}}]}
- op: add
  path: /spec/template/spec/containers/0/volumeMounts
  value:
  - {name: shared, mountPath: /www, subPath: www}
  - {name: shared, mountPath: /var/log/tracker, subPath: logs}
- op: add
  path: /spec/template/spec/initContainers
  value:
  - name: shipper
    image: busybox
    restartPolicy: Always
    command: [sh, -c, 'log=/in/logs/{{param.stream.file}}; until [ -f $log ]; do sleep 1; done; tail -f $log']
    volumeMounts: [{name: shared, mountPath: /in, readOnly: true}]
  - name: render
    image: busybox
    command: [sh, -c, 'echo "$PAGE" | sed "s/@POD@/$(VALUE)/" > /out/index.html']
    env:
    - {name: PAGE, valueFrom: {configMapKeyRef: {name: tracker-page, key: index.html}}}
    - {name: VALUE, valueFrom: {fieldRef: {fieldPath: {{param.value.path}}}}}
    volumeMounts: [{name: shared, mountPath: /out, subPath: www}]
EOF
$k get job export -o json | jq 'del(.spec.selector, .spec.template.metadata, .metadata.labels, .status) |
  .spec.template.spec |= (.initContainers = [.containers[1] + {restartPolicy: "Always"}] |
  del(.containers[1]))' > export.json
$k replace --force -f export.json
