. /opt/orrery/lesson.sh
members=$(etcdctl member list 2>/dev/null)
member=$(grep 192.168.64.12:2380 <<< "$members")
placed() {
  local strayed
  timeout 5 ssh controlplane-3 'grep -l -- --initial-cluster /etc/kubernetes/manifests/*' && return
  # mv renames the file if the folder's name is mistyped.
  strayed=$(timeout 5 ssh controlplane-3 'test -e /root/etcd.yaml || grep -rls -- --initial-cluster /etc/kubernetes /root' | head -1)
  [ -z "$strayed" ] ||
    found "The manifest is now the file \`$strayed\`. Run \`ssh controlplane-3 mv $strayed /etc/kubernetes/manifests/etcd.yaml\`" || return
  found '`/etc/kubernetes/manifests` on `controlplane-3` has no manifest of etcd yet. Move `etcd.yaml` there'
}
voting() {
  [ -n "$members" ] || found 'etcd does not answer. Wait a moment' || return
  [ -n "$member" ] || found 'etcd lists no member at `192.168.64.12`. Announce it again with `etcdctl member add`' || return
  placed || return
  [[ $member == *', started, '* ]] ||
    found 'The member is still `unstarted`. It needs up to a minute. If it stays so, compare the two `--initial-cluster` flags with the member list' || return
  [[ $member == *false ]] || found "The member is a learner, which does not vote. Run \`etcdctl member promote ${member%%,*}\`" || return
  local voters=$(grep -c ', started, .*false$' <<< "$members")
  [ "$voters" = 3 ] || found "$voters members vote, not 3. Read \`etcdctl member list -w table\`"
}
healthy() {
  voting && saying 'A member does not answer yet. `etcdctl endpoint health --cluster` shows which' etcdctl endpoint health --cluster
}
check 'controlplane-3 has the manifest of etcd' placed
check 'Three members have started and vote' voting
check 'Every member is healthy' healthy
guard "The member's data outlasts its pod" saying 'A static pod on `controlplane-3` has an `emptyDir`, which is deleted with the pod. Use the `hostPath` `/var/lib/etcd`' \
  not prints '^[^#]*emptyDir' timeout 5 ssh controlplane-3 'cat /etc/kubernetes/manifests/*'
