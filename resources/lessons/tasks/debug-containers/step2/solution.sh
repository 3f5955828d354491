kubectl debug import --copy-to=import-debug --container=import -- sleep 86400
