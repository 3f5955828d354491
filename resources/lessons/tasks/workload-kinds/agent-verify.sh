. /opt/orrery/workloads.sh
on_workers() { agent_follows_nodes && agent_runs_on node01 node02; }
check 'DaemonSet agent runs sleep infinity in busybox' from_file agent.yaml agent_sleeps
check 'Each worker has one ready pod of it' on_workers
