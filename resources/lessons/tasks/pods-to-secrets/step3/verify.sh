. /opt/orrery/pods-to-secrets.sh
check 'billing runs in its own namespace with the new key' has_new_key
guard 'dana cannot start pods in billing' kept_out
guard 'dana can run pods in apps' works
