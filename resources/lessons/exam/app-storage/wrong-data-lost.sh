# The new pod replaces the only copy, and an empty file takes its place.
k='kubectl -n {{param.ns}}'
echo '{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "photos-data"}, "spec": {
  "storageClassName": "standard", "accessModes": ["{{param.access.mode}}"],
  "resources": {"requests": {"storage": "{{param.size}}"}}}}' | $k create -f -
$k patch deployment photos -p '
spec:
  strategy: {type: Recreate, rollingUpdate: null}
  template:
    spec:
      containers:
      - {name: photos, volumeMounts: [{name: data, mountPath: /data}]}
      volumes: [{name: data, emptyDir: null, persistentVolumeClaim: {claimName: photos-data}}]'
$k rollout status deployment/photos
$k exec deployment/photos -- touch /data/catalog.db
