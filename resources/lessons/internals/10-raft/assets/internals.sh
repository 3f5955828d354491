# member NODE COLUMN: 1 is its ID, and 5 its client URL.
member() { etcdctl --command-timeout=1s member list | awk -F ', ' -v name="$1" -v column="$2" '$3 == name { print $column }'; }

leads() { etcdctl --command-timeout=1s --endpoints="$(member "$1" 5)" endpoint status | grep -q ', true, false,'; }

runs() { prints . ssh "$1" crictl ps -q --name etcd || found "The member on $1 is stopped"; }
stopped() { not runs "$1" || found "The member on $1 is running"; }

has_quorum() { etcdctl --command-timeout=1s endpoint health || found 'The member on controlplane has no leader'; }

# all_up LEADER
all_up() {
  local node
  for node in controlplane controlplane-{2,3}; do /root/member.sh start $node; done
  eventually etcdctl endpoint health --cluster
  leads "$1" || etcdctl --endpoints="$(etcdctl member list | cut -d, -f5 | xargs | tr ' ' ,)" \
    move-leader "$(member "$1" 1)"
  eventually leads "$1"
}

# controlplane-3 stops, and misses a write that the other two commit.
third_behind() {
  all_up controlplane-2
  /root/member.sh stop controlplane-3
  eventually etcdctl put /colour green
}
