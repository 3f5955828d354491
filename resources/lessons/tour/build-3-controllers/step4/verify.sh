. /opt/orrery/assemble.sh
check 'web has four pods' saying 'It has \(.status.replicas // 0)' equals 4 deployment/web .status.replicas
kubeconfig=$(systemctl cat kube-controller-manager | sed -nE 's/^[^#]*--kubeconfig[= ]([^ ]+).*/\1/p' | tail -1)
own_user() {
  local user
  # Until the path is repaired, the kubeconfig logs in as no user at all.
  user=$(kubectl auth whoami --kubeconfig="$kubeconfig" --request-timeout=3s -o 'jsonpath={.status.userInfo.username}') || return 0
  [ "$user" = system:kube-controller-manager ] || found "It has the credentials of $user"
}
guard 'The controller manager verifies the server' saying 'Its kubeconfig skips the verification' \
  not prints 'insecure-skip-tls-verify: true' kubectl config view --minify --kubeconfig="$kubeconfig"
guard 'The controller manager keeps its own user' own_user
