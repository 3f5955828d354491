. /opt/orrery/lesson.sh
snapshot() { [ -f /root/backup.db ] || found 'The file /root/backup.db does not exist' || return; saying "$@"; }
check '/root/backup.db is a valid snapshot' \
  snapshot 'etcdutl cannot read it as a snapshot' etcdutl snapshot status /root/backup.db
check "It holds this cluster's objects" \
  snapshot 'The ConfigMap ledger is not in it' grep -aF "$(cat /opt/orrery/ledger-uid)" /root/backup.db
