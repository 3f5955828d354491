. /opt/orrery/placement.sh
check 'A pod of cache may never share a node with another' keeps_apart
guard 'It keeps the disk rule' has_disk_rule
