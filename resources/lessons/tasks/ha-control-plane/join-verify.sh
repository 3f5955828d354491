. /opt/orrery/lesson.sh
joined() {
  field namespace/default .kind || return
  field "node/$1" .kind || found "There is no node \`$1\` yet. Run the join command there, with both flags. Its certificate key must be the newest that \`upload-certs\` printed" || return
  timeout 5 ssh "$1" test -f /etc/kubernetes/manifests/kube-apiserver.yaml ||
    found "\`$1\` has no API server, so it has joined as a worker. Run \`ssh $1 kubeadm reset -f\` and \`kubectl delete node $1\`. Then join it with both flags" || return
  ready "node/$1"
}
ready_pods() {
  local states
  states=$(field pods '.items[*].status.containerStatuses[*].ready' -n kube-system -l "component=$1")
  [ "$states" = 'true true true' ] || found "\`$1\` is ready on $(grep -o true <<< "$states" | wc -l) of 3 nodes. Each node needs about a minute after it joins"
}
components() {
  ready_pods kube-apiserver && ready_pods kube-scheduler && ready_pods kube-controller-manager || return
  local voters=$(etcdctl member list | grep -c ', started, .*false$')
  [ "$voters" = 3 ] || found "etcd has $voters of 3 voting members. Wait for the joins to finish"
}
check 'controlplane-2 is a control-plane node' joined controlplane-2
check 'controlplane-3 is a control-plane node' joined controlplane-3
check 'Each component runs 3 times' components
