k='kubectl -n {{param.ns}}'
pod() { $k get pods -l app=photos -o 'jsonpath={.items[0].metadata.name}'; }
$k cp "$(pod):/data/catalog.db" saved.db
echo '{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "photos-data"}, "spec": {
  "storageClassName": "standard", "accessModes": ["{{param.access.mode}}"],
  "resources": {"requests": {"storage": "{{param.size}}"}}}}' | $k create -f -
$k patch deployment photos --type=json -p '
- {op: replace, path: /spec/strategy, value: {type: Recreate}}
- op: add
  path: /spec/template/spec/containers/0/volumeMounts
  value: [{name: a, mountPath: /data/}, {name: b, mountPath: /cache}, {name: c, mountPath: /scratch},
    {name: d, mountPath: /etc/pod/info, subPath: file}]
- op: add
  path: /spec/template/spec/volumes
  value:
  - name: d
    projected: {sources: [{downwardAPI: {items: [{path: file, fieldRef: {fieldPath: {{param.info.path}}}}]}}]}
  - name: c
    ephemeral:
      volumeClaimTemplate:
        spec: {accessModes: [ReadWriteOncePod], resources: {requests: {storage: 1024Mi}}}
  - {name: b, emptyDir: {medium: Memory, sizeLimit: {{param.cache}}}}
  - {name: a, persistentVolumeClaim: {claimName: photos-data}}'
$k rollout status deployment/photos
$k cp saved.db "$(pod):/data/catalog.db"
