kubectl label pod reports team=blue
kubectl label pod reports team=green || true
