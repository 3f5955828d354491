set -e
# --password-stdin keeps the password out of the process list.
echo orrery-password | docker login localhost:5001 --username orrery --password-stdin
docker tag invoices:2.0 localhost:5001/billing/invoices:2.0
docker push localhost:5001/billing/invoices:2.0
