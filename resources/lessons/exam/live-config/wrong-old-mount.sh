# The subPath mount stays, and hides the file that is updated.
kubectl -n {{param.ns}} create configmap timetables --from-file=timetables/coast.txt --from-file=timetables/valley.txt
kubectl -n {{param.ns}} get configmap display -o yaml |
  yq '.data.{{param.flag.key}} = "{{param.flag.value}}"' > display.yaml
kubectl replace --force -f display.yaml
kubectl -n {{param.ns}} patch deployment signage --type=json -p '
- op: add
  path: /spec/template/spec/containers/0/envFrom/-
  value: {configMapRef: {name: display-local, optional: true}}
- op: replace
  path: /spec/template/spec/containers/0/volumeMounts
  value:
  - {name: banner, mountPath: /srv/banner}
  - {name: banner, mountPath: /srv/banner/text, subPath: text}
  - {name: timetables, mountPath: /srv/{{param.directory}}}
- op: replace
  path: /spec/template/spec/volumes
  value:
  - {name: banner, configMap: {name: banner, items: [{key: message, path: text}]}}
  - {name: timetables, configMap: {name: timetables}}'
