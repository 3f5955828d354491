. /opt/orrery/crd-versions.sh
check 'kubectl get caches shows the shards' applied shows_shards
guard 'v1 is the storage version' stores_v1
guard 'v1alpha1 is served as deprecated' deprecates_old
guard 'Cache sessions is kept' sessions_kept
