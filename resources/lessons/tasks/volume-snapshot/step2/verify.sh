. /opt/orrery/restore.sh
check 'The claim restored comes from the snapshot' from_snapshot
