set -e
. /opt/orrery/lesson.sh
ns={{param.ns}}
kubectl create namespace $ns
# volume NAME CLASS MODE POLICY LABELS [MORE]
volume() {
  kubectl create -f - <<< "{apiVersion: v1, kind: PersistentVolume, metadata: {name: $1, labels: {$5}}, spec: {
    storageClassName: $2, accessModes: [$3], persistentVolumeReclaimPolicy: $4, capacity: {storage: 2Gi},
    hostPath: {path: /srv/$1, type: DirectoryOrCreate}, $6}}"
}
# claim NAME CLASS [MORE]
claim() {
  kubectl -n $ns create -f - <<< "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $1}, spec: {
    storageClassName: $2, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, $3}}"
}
volume permits {{param.fault.class}} {{param.fault.mode}} Delete ''
volume deeds vault ReadWriteOnce Delete 'office: land'
volume minutes shelf ReadWriteOnce Retain '' "claimRef: {namespace: $ns, name: minutes, uid: $(uuidgen)}"
claim permits fast
claim deeds vault "selector: {matchLabels: {office: land, year: '{{param.year}}'}}"
claim minutes shelf
{{#hard}}
volume spare reserve ReadWriteOnce Retain ''
volume drafts desk ReadWriteOnce Retain ''
claim drafts desk
eventually kubectl -n $ns run proofreader --image=nginx --override-type=strategic --overrides='{"spec": {
  "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "drafts"}}],
  "containers": [{"name": "proofreader", "volumeMounts": [{"name": "data", "mountPath": "/data"}]}]}}'
eventually ready pod/proofreader -n $ns
kubectl -n $ns delete pvc drafts --wait=false
{{/hard}}
eventually equals Released pv/minutes .status.phase
for name in permits deeds minutes; do
  remember pv/$name '.metadata.uid} {.metadata.deletionTimestamp'
  remember pvc/$name .metadata.uid -n $ns
done
forget_history
