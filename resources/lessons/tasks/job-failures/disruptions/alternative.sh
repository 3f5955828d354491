yq -i '.spec.podFailurePolicy.rules |= [{"action": "Ignore", "onPodConditions": [{"type": "DisruptionTarget"}]}] + .' parse.yaml
kubectl delete job parse
kubectl apply -f parse.yaml
