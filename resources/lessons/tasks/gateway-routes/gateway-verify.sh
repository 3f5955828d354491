. /opt/orrery/lesson.sh
address=$(field gateway/shop '.status.addresses[0].value' 2>/dev/null)
check 'Gateway shop is Programmed' equals True gateway/shop '.status.conditions[?(@.type=="Programmed")].status'
check 'It has an HTTP listener on port 80' \
  satisfies gateway/shop 'any(.spec.listeners[]; .protocol == "HTTP" and .port == 80)'
check 'Its address answers on port 80' curl -s -m 1 "http://$address:80"
