. /opt/orrery/pods-to-secrets.sh
check 'dana cannot start pods in billing' kept_out
guard 'dana can run pods in apps' works
