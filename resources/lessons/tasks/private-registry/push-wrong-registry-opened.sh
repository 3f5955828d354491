set -e
. /opt/orrery/lesson.sh
kubectl -n private-registry set env deployment/registry REGISTRY_AUTH_HTPASSWD_REALM- REGISTRY_AUTH_HTPASSWD_PATH-
docker tag invoices:2.0 localhost:5001/billing/invoices:2.0
eventually docker push localhost:5001/billing/invoices:2.0
