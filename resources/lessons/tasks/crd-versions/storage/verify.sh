. /opt/orrery/crd-versions.sh
check 'v1 is the storage version' applied stores_v1
guard 'v1alpha1 is still served' serves_old
guard 'Cache sessions is kept' sessions_kept
