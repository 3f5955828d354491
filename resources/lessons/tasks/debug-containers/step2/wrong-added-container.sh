kubectl debug import --copy-to=import-debug --image=busybox -- sleep 86400
