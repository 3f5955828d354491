ls /data || true
