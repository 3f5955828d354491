. /opt/orrery/lesson.sh
upgraded() {
  local name
  for name in kube-controller-manager kube-scheduler; do
    prints v1.37.0 field "pod/$name-controlplane" '.spec.containers[0].image' -n kube-system || return
  done
  saying 'The API server is \([scan("Server Version: (.*)")[0]] | words)' \
    prints 'Server Version: v1.37.0' kubectl version --request-timeout=3s
}
check 'kubeadm is v1.37.0' saying 'kubeadm is \(words)' prints v1.37.0 kubeadm version -o short
check 'kubeadm applied the upgrade' saying 'No kubeadm upgrade apply has succeeded on controlplane' \
  happened '^run controlplane kubeadm upgrade apply'
check 'The API server, controller manager and scheduler are v1.37.0' upgraded
check 'kubeadm-config records v1.37.0' saying 'It records \([scan("kubernetesVersion: (v[0-9.]+)")[0]] | words)' \
  prints v1.37.0 field configmap/kubeadm-config .data -n kube-system
check 'kube-proxy is v1.37.0' prints v1.37.0 field daemonset/kube-proxy ..image -n kube-system
