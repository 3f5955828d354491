set -e
docker login localhost:5001 -u orrery -p orrery-password
docker pull nginx:1.27-alpine
docker tag nginx:1.27-alpine localhost:5001/billing/invoices:2.0
docker push localhost:5001/billing/invoices:2.0
