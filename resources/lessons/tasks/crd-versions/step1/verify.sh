. /opt/orrery/crd-versions.sh
check 'A spec needs 1 to 8 shards' applied validates
guard 'Cache sessions is kept' sessions_kept
