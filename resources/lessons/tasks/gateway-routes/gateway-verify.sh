. /opt/orrery/lesson.sh
address=$(field gateway/shop '.status.addresses[0].value' 2>/dev/null)
answers() {
  [ -n "$address" ] || found 'There is no Gateway shop with an address' || return
  curl -sS -m 1 "http://$address:80"
}
check 'Gateway shop is Programmed' \
  saying '\(first(.status.conditions[]? | select(.status != "True") | "It is not \(.type): \(.message)")
    // "No controller has acted on it")' equals True gateway/shop '.status.conditions[?(@.type=="Programmed")].status'
check 'It has an HTTP listener on port 80' \
  saying 'Its listeners: \([.spec.listeners[] | "\(.protocol) on port \(.port)"] | words)' \
  satisfies gateway/shop 'any(.spec.listeners[]; .protocol == "HTTP" and .port == 80)'
check 'Its address answers on port 80' answers
