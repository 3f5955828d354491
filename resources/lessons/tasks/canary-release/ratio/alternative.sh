for pair in blue:3 green:1; do kubectl patch deployment "${pair%:*}" -p "spec: {replicas: ${pair#*:}}"; done
