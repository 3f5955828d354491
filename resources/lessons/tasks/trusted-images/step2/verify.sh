. /opt/orrery/trusted-images.sh
check 'Init containers from other registries are rejected' from_file policy.yaml no_init
guard 'Images from other registries are rejected' no_other
not_too_strict
