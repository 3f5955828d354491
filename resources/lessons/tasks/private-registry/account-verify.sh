. /opt/orrery/registry.sh
check 'A new pod gets the Secret without naming it' is_default
guard 'The Job was not replaced' same_job
