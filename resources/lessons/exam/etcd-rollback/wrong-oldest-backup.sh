# Takes a backup that has the namespace, but not its last change.
etcdctl snapshot save /root/before-restore.db
kubectl get configmap hotfix -o json | jq '.metadata = {name: "hotfix"}' > hotfix.json
etcdutl snapshot restore /var/backups/etcd/{{param.backups.early}}.db --data-dir /var/lib/{{param.dir}} \
  --bump-revision 1000000000 --mark-compacted
sed -i 's,path: /var/lib/etcd$,path: /var/lib/{{param.dir}},' /etc/kubernetes/manifests/etcd.yaml
until kubectl get namespace {{param.ns}} --request-timeout=3s; do sleep 5; done
kubectl create -f hotfix.json
