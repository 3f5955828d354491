# The file gets the command's messages.
etcdctl snapshot save /tmp/snapshot.db > /root/backup.db
