set -e
. /opt/orrery/assemble.sh
build_until proxy
