. /opt/orrery/lesson.sh
ns={{param.ns}}
saved() { etcdutl snapshot status /root/before-restore.db && grep -aFq "$(cat /opt/orrery/hotfix-uid)" /root/before-restore.db; }
restored() { unchanged deployment/rates .metadata.uid -n $ns; }
on_new_directory() {
  test -d /var/lib/{{param.dir}}/member && kubectl get --raw /readyz --request-timeout=3s &&
    prints '^/var/lib/{{param.dir}}/?$' yq '.spec.volumes[].hostPath.path' /etc/kubernetes/manifests/etcd.yaml
}
running() { restored && rolled_out deployment/rates 2 -n $ns; }
{{#hard}}
bumped() { restored && grep -E ' etcdutl snapshot restore .*--bump-revision' /opt/orrery/history | grep -e --mark-compacted; }
has_hotfix() { restored && unchanged configmap/hotfix .data; }
{{/hard}}
check 'before-restore.db holds the state before the restore' saved
check 'etcd runs on /var/lib/{{param.dir}}' on_new_directory
check 'The data is that of the newest backup before the deletion' unchanged configmap/table '.metadata.uid} {.data' -n $ns
check 'The original Deployment rates has 2 ready replicas' running
{{#hard}}
check 'The restore raised the revision and marked it as compacted' bumped
check 'hotfix has survived the restore' has_hotfix
{{/hard}}
guard 'The old data directory is still there' test -d /var/lib/etcd/member
