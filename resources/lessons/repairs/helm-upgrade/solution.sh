set -e
# Restores the Service, and ends the history with a deployed revision instead of a pending one.
helm -n shop rollback storefront 1 --wait
# Without --set or -f, an upgrade keeps the values of the current revision.
helm -n shop upgrade storefront orrery/nginx --version 1.1.0 --wait
