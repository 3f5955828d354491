. /opt/orrery/trusted-images.sh
check 'A changed image is rejected' from_file policy.yaml no_change
check 'Debug containers from other registries are rejected' no_debug
guard 'Images from other registries are rejected' no_other
guard 'Init containers from other registries are rejected' no_init
not_too_strict
