. /opt/orrery/lesson.sh
check 'Container ledger requests as much as its limits' conforms deployment/ledger 'main.resources | .limits + .requests
  | amount("a CPU request of"; .cpu; "100m"; "100m"), amount("a memory request of"; .memory; "64Mi"; "64Mi")'
check 'The new pod of ledger is ready' rolled_out deployment/ledger 1
guard 'Its limits are kept' conforms deployment/ledger 'main.resources | amount(.limits.cpu; "100m"), amount(.limits.memory; "64Mi")'
