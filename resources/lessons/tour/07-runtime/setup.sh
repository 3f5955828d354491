set -e
# Without the toleration, the pod is evicted if its node stays NotReady for five minutes.
kubectl run web --image=nginx --overrides='{"spec":{"tolerations":[{"operator":"Exists","effect":"NoExecute"}]}}'
kubectl wait --for=condition=Ready pod/web
