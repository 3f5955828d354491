. /opt/orrery/lesson.sh
joined() {
  field namespace/default .kind || return
  field node/node01 .kind || found 'There is no node `node01` yet. Run the join command there, with `ssh node01` in front of it' || return
  ! timeout 5 ssh node01 test -f /etc/kubernetes/manifests/kube-apiserver.yaml ||
    found '`node01` has joined as a control-plane node. Run `ssh node01 kubeadm reset -f` and `kubectl delete node node01`. Then join it without `--control-plane`' || return
  ready node/node01
}
check 'node01 is a Ready worker' joined
