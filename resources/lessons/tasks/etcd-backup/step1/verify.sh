. /opt/orrery/lesson.sh
check '/root/backup.db is a valid snapshot' etcdutl snapshot status /root/backup.db
check "It holds this cluster's objects" grep -aF "$(cat /opt/orrery/ledger-uid)" /root/backup.db
