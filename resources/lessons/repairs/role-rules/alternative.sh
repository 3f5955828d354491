# Narrower still: this one Deployment.
kubectl -n shop delete role,rolebinding scaler
kubectl -n shop create role reader --verb=get --resource=deployments.apps --resource-name=storefront
kubectl -n shop create role resizer --verb=get,patch,update --resource=deployments.apps/scale --resource-name=storefront
for role in reader resizer; do
  kubectl -n shop create rolebinding $role --role=$role --serviceaccount=shop:storefront
done
