# Waits for evidence instead of a fixed time.
. /opt/orrery/lesson.sh
service=$(kubectl -n gateway-system get services -l gateway.networking.k8s.io/gateway-name=shop -o name)
kubectl create service externalname shop-dns --external-name="${service#service/}.gateway-system.svc.cluster.local" \
  --dry-run=client -o yaml | kubectl replace -f -
address=$(field gateway/shop '.status.addresses[0].value')
until [ "$(kubectl logs customers | grep -c "uses $address\$")" = 3 ]; do sleep 2; done
