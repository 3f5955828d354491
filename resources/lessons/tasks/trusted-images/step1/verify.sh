. /opt/orrery/trusted-images.sh
check 'Images from other registries are rejected' no_other
not_too_strict
