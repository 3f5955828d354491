. /opt/orrery/lesson.sh
flannel() {
  local network
  field daemonset/kube-flannel-ds .kind -n kube-flannel ||
    found 'There is no DaemonSet `kube-flannel-ds` yet. Apply `/root/kube-flannel.yaml`' || return
  prints '^[1-9]' field daemonset/kube-flannel-ds .status.numberReady -n kube-flannel && return
  network=$(field configmap/kube-flannel-cfg '.data.net-conf\.json' -n kube-flannel | jq -r .Network)
  [ "${network:-10.244.0.0/16}" = 10.244.0.0/16 ] ||
    found "ConfigMap \`kube-flannel-cfg\` has the \`Network\` \`$network\`. Set it to the cluster's \`10.244.0.0/16\` in the file, and apply it again" || return
  found 'DaemonSet `kube-flannel-ds` has no ready pod. If that lasts, `kubectl logs -n kube-flannel -l app=flannel` says why'
}
check 'Flannel is running' flannel
check 'controlplane is Ready' ready node/controlplane
check 'CoreDNS has 2 ready replicas' rolled_out deployment/coredns 2 -n kube-system
