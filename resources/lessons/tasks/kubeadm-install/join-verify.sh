. /opt/orrery/lesson.sh
joined() {
  local line
  line=$(grep '^run node01 kubeadm join' /opt/orrery/history | tail -1)
  [ -n "$line" ] || found 'No `kubeadm join` has succeeded on `node01` yet. Run `ssh node01`, and then the whole printed command' || return
  grep -Ev 'ignore-preflight|skip-phases' <<< "$line" ||
    found 'The last `kubeadm join` skipped checks or phases. Run `kubeadm reset -f` on `node01`, and `kubectl delete node node01` on `controlplane`. Then join again'
}
check 'node01 joined with all preflight checks' joined
check 'node01 is Ready' ready node/node01
guard 'node01 forwards IP packets' saying 'On `node01`, `net.ipv4.ip_forward` is \(words). Set it to 1 with `sysctl -w`' \
  prints '^1$' ssh node01 cat /proc/sys/net/ipv4/ip_forward
