kubectl debug import --copy-to=import-debug --container=import --keep-labels -- sleep 86400
