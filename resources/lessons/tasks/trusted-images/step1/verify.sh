. /opt/orrery/trusted-images.sh
check 'Images from other registries are rejected' from_file policy.yaml no_other
not_too_strict
