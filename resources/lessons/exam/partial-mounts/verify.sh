. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
pod=$(pods_of site $ns 2>/dev/null | head -1)
address=$(field pod/$pod .status.podIP $ns 2>/dev/null)
inside() { rolled_out deployment/site 1 $ns && kubectl exec $pod $ns -- sh -c "$1"; }
# mounts FILTER: is true of the list of the pod's mounts of the claim.
mounts() {
  satisfies pod/$pod '[.spec.volumes[] | select(.persistentVolumeClaim.claimName == "content")] as $volumes
    | [.spec.containers[].volumeMounts[] | select(.name | IN($volumes[].name))] | '"$1" $ns
}
served() {
  prints '^{{param.folder}}$' curl -s -m 1 "http://$address/" && mounts 'length > 0 and all(.[]; .subPath or .subPathExpr)'
}
read_only() {
  mounts 'any(.[]; .mountPath | startswith("/usr/share/nginx/html"))' &&
    inside '! touch /usr/share/nginx/html/index.html'
}
one_file() {
  inside 'cd /etc/nginx/conf.d && test -f default.conf && test -f status.conf' &&
    prints 'status ok' curl -s -m 1 "http://$address:8081/"
}
projected() {
  [ "$(inside 'cd /etc/site && echo $(ls) $(cat api-key) $(cat banner) $(cat pod)')" = \
    "api-key banner pod practice-key Spring issue $(field pod/$pod .{{param.field.path}} $ns)" ]
}
{{#hard}}
modes() { prints '^400 [46]44 [46]44$' inside 'cd /etc/site && echo $(stat -L -c %a api-key banner pod)'; }
spool() {
  inside 'touch /var/spool/site/.probe' && kubectl exec editor $ns -- rm /content/spool/$pod/.probe
}
{{/hard}}
untouched() {
  unchanged pod/editor .metadata.uid $ns && unchanged configmap/site .data $ns && unchanged secret/site .data $ns
}
check 'site serves {{param.folder}}, and sees no other directory' served
check 'site cannot write to it' read_only
check 'status.conf is beside the files of the image' one_file
check '/etc/site holds the three files' projected
{{#hard}}
check 'Only api-key is private' modes
check 'The pod has its own spool directory on the claim' spool
{{/hard}}
guard 'editor, the ConfigMap and the Secret are unchanged' untouched
