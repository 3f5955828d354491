. /opt/orrery/assemble.sh
check 'systemd starts the API server' saying 'The service kube-apiserver is not enabled' systemctl is-enabled kube-apiserver
