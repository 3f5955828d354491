. /opt/orrery/assemble.sh
check 'web has four pods' saying 'It has \(.status.replicas // 0)' equals 4 deployment/web .status.replicas
guard 'The controller manager verifies the server' saying 'Its kubeconfig skips the verification' \
  not grep -q 'insecure-skip-tls-verify: true' /etc/cluster/controllers.conf
guard 'It keeps its own user' saying 'It has the credentials of admin' \
  not grep -q /admin /etc/cluster/controllers.conf /etc/systemd/system/kube-controller-manager.service
