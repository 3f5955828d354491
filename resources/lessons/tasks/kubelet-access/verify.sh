. /opt/orrery/kubelet.sh
check 'A caller without credentials gets 401' refuses_anonymous
guard_clients
