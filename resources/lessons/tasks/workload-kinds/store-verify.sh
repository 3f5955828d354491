. /opt/orrery/workloads.sh
lasting() { store_has_claims && store_keeps_data; }
running() { store_runs_redis && store_ready; }
check 'Each pod of store keeps /data on its own 100Mi claim' from_file store.yaml lasting
check 'store has 2 ready pods of redis:7' running
