. /opt/orrery/archive.sh
check 'The volume archive is /srv/archive' has_path
check 'It is usable only on node01' only_on_node01
check 'It has 1Gi, is ReadWriteOnce, and outlives its claim' has_settings
