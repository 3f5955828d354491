. /opt/orrery/lesson.sh
again='Run `etcdctl snapshot save` with that path as its last word'
valid() {
  if [ ! -f /root/backup.db ]; then
    local other=$(grep -Eo ' etcdctl snapshot save [^ -][^ ]*' /opt/orrery/history | tail -1)
    [ -z "$other" ] || found "You saved a snapshot as \`${other##* }\`. Save one as \`/root/backup.db\`" || return
    found "There is no file \`/root/backup.db\` yet. $again"
    return
  fi
  etcdutl snapshot status /root/backup.db || found "The file \`/root/backup.db\` is not a snapshot. $again, without \`>\`"
}
current() {
  valid || return
  grep -aF "$(cat /opt/orrery/ledger-uid)" /root/backup.db || found "ConfigMap \`ledger\` is not in \`/root/backup.db\`. $again"
}
check '/root/backup.db is a valid snapshot' valid
check "It holds this cluster's objects" current
