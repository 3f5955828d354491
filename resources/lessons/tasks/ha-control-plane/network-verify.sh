. /opt/orrery/lesson.sh
running() {
  field namespace/default .kind || return
  field daemonset/kube-flannel-ds .kind -n kube-flannel ||
    found 'There is no DaemonSet `kube-flannel-ds` yet. Apply `/root/kube-flannel.yaml`' || return
  saying 'DaemonSet `kube-flannel-ds` has no ready pod yet. Wait a moment. `kubectl -n kube-flannel logs -l app=flannel` shows any error' \
    prints '^[1-9]' field daemonset/kube-flannel-ds .status.numberReady -n kube-flannel
}
usable() { running && prints '^10\.244\.' field node/controlplane .spec.podCIDR && ready node/controlplane; }
check 'Flannel is running' running
check 'controlplane is Ready' usable
