# Releases a version of orders that needs a setting which its manifest does not give. Your files stay as they are.
# To go back, apply manifests/orders.yaml.
set -e
cd "$(dirname "$0")"
copy=$(mktemp -d)
cp -r services/. "$copy"
echo "if (!process.env.PAYMENT_HOST) throw new Error('PAYMENT_HOST is not set')" >> "$copy/orders/server.js"

docker build -q --build-arg SERVICE=orders -t localhost:5000/shop/orders:bad "$copy"
rm -r "$copy"
docker push -q localhost:5000/shop/orders:bad
kubectl -n shop set image deployment/orders orders=localhost:5000/shop/orders:bad
