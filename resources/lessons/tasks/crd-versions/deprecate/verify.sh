. /opt/orrery/crd-versions.sh
check 'v1alpha1 is served as deprecated' applied deprecates_old
guard 'v1 is the storage version' stores_v1
guard 'Cache sessions is kept' sessions_kept
