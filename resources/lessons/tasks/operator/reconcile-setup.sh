set -e
. /opt/orrery/lesson.sh
remember certificate/shop '.metadata.uid} {.metadata.generation' -n shop
remember secret/shop-tls '.data.tls\.key' -n shop
field certificate/shop .status.revision -n shop > /opt/orrery/revision
