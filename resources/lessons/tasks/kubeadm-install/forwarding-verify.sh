. /opt/orrery/lesson.sh
forwards() {
  saying 'On `node01`, `net.ipv4.ip_forward` is \(words). Set it to 1 with `sysctl -w` on that node, without spaces around `=`' \
    prints '^1$' ssh node01 cat /proc/sys/net/ipv4/ip_forward && : > /opt/orrery/forwarding-done
}
check 'node01 forwards IP packets' forwards
