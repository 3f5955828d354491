set -e
docker save invoices:2.0 | podman load
podman login --tls-verify=false -u orrery -p orrery-password localhost:5001
podman tag invoices:2.0 localhost:5001/billing/invoices:2.0
podman push --tls-verify=false localhost:5001/billing/invoices:2.0
