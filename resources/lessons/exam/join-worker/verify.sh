. /opt/orrery/lesson.sh
on_node() { timeout 10 ssh node02 "$@"; }
# Of several settings, the one in the file that comes last by name wins. /etc/sysctl.conf is read after them all.
forwards() {
  prints '^1$' on_node cat /proc/sys/net/ipv4/ip_forward &&
    on_node 'cat /etc/sysctl.d/*.conf /etc/sysctl.conf' | grep -E '^ *net[./]ipv4[./]ip_forward' | tail -1 |
    grep -Eq '= *1 *$'
}
no_swap() {
  on_node '! grep -q ^/ /proc/swaps && ! grep -v noauto /etc/fstab | grep -Eq "^[^#]*[[:space:]]swap[[:space:]]"'
}
services_run() {
  on_node 'for unit in crio kubelet; do systemctl is-active $unit && systemctl is-enabled $unit || exit; done'
}
joined() {
  ready node/node02 && not happened '^api system:bootstrap:({{param.token}}|a5c0le) ' &&
    not happened '^run node02 kubeadm join .*({{param.token}}|a5c0le)\.'
}
check 'node02 forwards IPv4 packets, now and after a reboot' forwards
check 'Swap is off, now and after a reboot' no_swap
check 'CRI-O and the kubelet run, and start at boot' services_run
{{#hard}}
check 'No token is left that never expires' satisfies secrets 'all(.items[]; .data.expiration)' \
  --field-selector type=bootstrap.kubernetes.io/token -n kube-system
{{/hard}}
check 'node02 joined with a new token, and is Ready' joined
{{#hard}}
check 'It has the label and the taint' satisfies node/node02 '.metadata.labels.pool == "{{param.pool}}"
  and [.spec.taints[] | select(.key == "pool") | .value, .effect] == ["{{param.pool}}", "{{param.taint.effect}}"]'
guard "The autoscaler's token still exists" field secret/bootstrap-token-a5c0le .type -n kube-system
{{/hard}}
