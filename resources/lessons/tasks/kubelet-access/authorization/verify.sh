. /opt/orrery/kubelet.sh
check 'scraper gets 403 for /pods' limits_scraper
guard 'A caller without credentials gets 401' refuses_anonymous
guard_clients
