. /opt/orrery/sites.sh
check 'All paths of http://docs.example reach docs' reaches_docs
guard 'Other hosts get a 404' other_hosts
guard 'The Services keep their ports' keep_ports
