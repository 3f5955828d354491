. /opt/orrery/placement.sh
check 'cache requires an ssd or nvme disk, and accepts both' has_disk_rule
check 'It has 2 ready, up-to-date replicas' rolled_out deployment/cache 2
check 'Its pods are on such nodes' pods_on '^node0[23] node0[23]$'
guard 'The nodes are unchanged' saying 'The labels or settings of a node have changed' \
  unchanged nodes '.items[*].metadata.labels} {.items[*].spec'
