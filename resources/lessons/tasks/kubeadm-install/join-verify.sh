. /opt/orrery/lesson.sh
joined() {
  local line
  line=$(grep '^run node01 kubeadm join' /opt/orrery/history | tail -1)
  [ -n "$line" ] || found 'No kubeadm join has succeeded on node01' || return
  grep -Ev 'ignore-preflight|skip-phases' <<< "$line" || found 'The last kubeadm join skipped checks or phases'
}
check 'node01 forwards IP packets' saying 'net.ipv4.ip_forward is \(words) on node01' \
  prints '^1$' ssh node01 cat /proc/sys/net/ipv4/ip_forward
check 'It joined with all preflight checks' joined
check 'node01 is Ready' ready node/node01
