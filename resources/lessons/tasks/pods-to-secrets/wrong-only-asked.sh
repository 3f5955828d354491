kubectl --as dana -n apps get secret bank || true
