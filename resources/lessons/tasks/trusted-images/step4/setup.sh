set -e
. /opt/orrery/lesson.sh
eventually prints sha256: field pods '.items[0].status.containerStatuses[0].imageID' -n shop -l app=api
field pods '.items[0].status.containerStatuses[0].imageID' -n shop -l app=api | sed 's/.*@//' > /opt/orrery/digest
