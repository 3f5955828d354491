kubectl -n {{param.ns}} create configmap timetables --from-file=timetables/coast.txt --from-file=timetables/valley.txt
# An immutable ConfigMap can only be deleted and created again. Do it before the pod is replaced.
kubectl -n {{param.ns}} get configmap display -o yaml |
  yq '.data.{{param.flag.key}} = "{{param.flag.value}}"' > display.yaml
kubectl replace --force -f display.yaml
# A subPath mount is never updated. items gives the key another file name.
kubectl -n {{param.ns}} patch deployment signage --type=json -p '
{{#hard}}
- op: add
  path: /spec/template/spec/containers/0/envFrom/-
  value: {configMapRef: {name: display-local, optional: true}}
{{/hard}}
- op: replace
  path: /spec/template/spec/containers/0/volumeMounts
  value:
  - {name: banner, mountPath: /srv/banner}
  - {name: timetables, mountPath: /srv/{{param.directory}}}
- op: replace
  path: /spec/template/spec/volumes
  value:
  - {name: banner, configMap: {name: banner, items: [{key: message, path: text}]}}
  - {name: timetables, configMap: {name: timetables}}'
