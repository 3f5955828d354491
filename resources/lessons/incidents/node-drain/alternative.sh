# Moves the pods with a rolling restart, which adds a pod before it removes one.
kubectl uncordon node01
kubectl -n shop scale deployment catalog --replicas=3
kubectl -n shop rollout restart deployment/storefront
kubectl -n shop rollout status deployment/storefront
for name in storefront catalog; do
  kubectl -n shop apply -f - <<EOF
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: keep-$name }
spec:
  maxUnavailable: 1
  selector:
    matchExpressions: [{ key: app, operator: In, values: [$name] }]
EOF
done
kubectl drain node02 --ignore-daemonsets --delete-emptydir-data --timeout=3m
