. /opt/orrery/lesson.sh
announced() {
  local members other
  members=$(etcdctl member list) || found 'etcd does not answer. Wait a moment' || return
  other=$(awk -F', ' '$4 !~ /^https:\/\/192\.168\.64\.1[012]:2380$/ { print $1, $4; exit }' <<< "$members")
  [ -z "$other" ] ||
    found "A member has the peer URL \`${other#* }\`. Run \`etcdctl member remove ${other% *}\`, and add it with \`https://192.168.64.12:2380\`" || return
  grep -q 'https://192.168.64.12:2380' <<< "$members" ||
    found 'etcd lists only `controlplane` and `controlplane-2`. Announce the third member with `etcdctl member add`'
}
check 'etcd lists a member at 192.168.64.12' announced
