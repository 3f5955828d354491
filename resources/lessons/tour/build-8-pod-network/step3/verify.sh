. /opt/orrery/assemble.sh
# additions: no restart
reaches() {
  prints nginx kubectl exec client -- wget -qO- -T 1 10.96.0.80 && return
  if prints 'via 192.168.64.11' ssh node02 ip route; then found 'node02 has a route to node01, but no answer comes back'
  else found 'node02 sends nothing to node01'; fi
}
check 'client gets an answer from web' reaches
guard 'client is on node02' equals node02 pod/client .spec.nodeName
guard 'web is on node01' saying 'One of its pods is on another node' \
  satisfies pods 'all(.items[]; .spec.nodeName == "node01")' -l app=web
