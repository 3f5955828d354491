. /opt/orrery/lesson.sh
data=/var/lib/etcd-restored/member/snap
unpacked() {
  [ ! -d $data ] || return 0
  local other=$(ls -d /var/lib/*/member /root/*/member | grep -vx /var/lib/etcd/member | head -1)
  [ -z "$other" ] ||
    found "The snapshot was unpacked into \`${other%/member}\`. Run the command again with \`--data-dir /var/lib/etcd-restored\`" || return
  found 'There is no data directory `/var/lib/etcd-restored` yet. Create it with `etcdutl snapshot restore`, not with `etcdctl` or `cp`'
}
original() {
  unpacked || return
  # A later snapshot still has the deleted ConfigMap among its old revisions, so its content cannot tell them apart.
  ! happened ' delete namespaces orders' ' etcdctl snapshot save (/root/|\./)?backup\.db' ||
    found 'You saved over `/root/backup.db` after the deletion, so it cannot bring `ledger` back. Choose Restart' || return
  grep ' etcdutl snapshot restore .*etcd-restored' /opt/orrery/history | tail -1 | grep -F backup.db &&
    grep -raF "$(cat /opt/orrery/ledger-uid)" $data ||
    found '`/var/lib/etcd-restored` was not unpacked from `/root/backup.db`. Remove the directory with `rm -r`, and unpack that file'
}
check '/var/lib/etcd-restored is a data directory' unpacked
check 'It holds the deleted ConfigMap' original
