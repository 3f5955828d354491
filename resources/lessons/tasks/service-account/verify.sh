. /opt/orrery/service-account.sh
check 'ServiceAccount inventory exists' field serviceaccount/inventory .metadata.name
check 'The Deployment uses ServiceAccount inventory' uses_account
runs() { uses_account && rolled_out deployment/inventory 1; }
check 'Its new pod is ready' runs
