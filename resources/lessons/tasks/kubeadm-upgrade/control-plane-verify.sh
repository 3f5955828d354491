. /opt/orrery/packages.sh
applied() {
  happened '^run controlplane kubeadm upgrade apply' ||
    found "No \`kubeadm upgrade apply\` has finished yet. Run it with \`$version\`, answer \`y\`, and wait until it ends"
}
again="Run \`kubeadm upgrade apply $version\`"
upgraded() {
  local name
  for name in kube-controller-manager kube-scheduler; do
    saying "Pod \`$name-controlplane\` has the image \`\\(words)\`. $again" \
      prints "$version" field "pod/$name-controlplane" '.spec.containers[0].image' -n kube-system || return
  done
  saying 'The API server is \([scan("Server Version: (.*)")[0]] | words). '"$again" \
    prints "Server Version: $version" kubectl version --request-timeout=3s
}
check 'kubeadm applied the upgrade' applied
check "The API server, controller manager and scheduler are $version" upgraded
check "kubeadm-config records $version" \
  saying 'ConfigMap `kubeadm-config` has the `kubernetesVersion` \([scan("kubernetesVersion: (v[0-9.]+)")[0]] | words)' \
  prints "$version" field configmap/kubeadm-config .data -n kube-system
check "kube-proxy is $version" saying 'DaemonSet `kube-proxy` has the image `\(words)`' \
  prints "$version" field daemonset/kube-proxy ..image -n kube-system
guard 'kubeadm is newer than v1.36.2' saying 'kubeadm is v1.36.2. Go back one step, and install the new version' not test "$version" = v1.36.2
