etcdctl snapshot save /root/before-restore.db # /etc/profile sets the certificates here.
{{#hard}}
# A restore discards everything that is newer than the snapshot.
kubectl get configmap hotfix -o json | jq '.metadata = {name: "hotfix"}' > hotfix.json
{{/hard}}
# The right backup has the highest revision that is not above the one in incident.txt.
for file in /var/backups/etcd/*; do echo $file $(etcdutl snapshot status $file -w json | jq .revision); done
etcdutl snapshot restore /var/backups/etcd/{{param.backups.right}}.db --data-dir /var/lib/{{param.dir}}{{#hard}} \
  --bump-revision 1000000000 --mark-compacted{{/hard}}
# Only the hostPath changes. The kubelet then restarts etcd.
sed -i 's,path: /var/lib/etcd$,path: /var/lib/{{param.dir}},' /etc/kubernetes/manifests/etcd.yaml
until kubectl get namespace {{param.ns}} --request-timeout=3s; do sleep 5; done
{{#hard}}
kubectl create -f hotfix.json
{{/hard}}
