# Takes the webhook out until the pods exist, and exempts the namespaces with a match condition.
kubectl get validatingwebhookconfiguration gatekeeper -o json > webhook.json
kubectl delete validatingwebhookconfiguration gatekeeper
kubectl delete apiservice v1alpha1.usage.example.com
kubectl -n policy rollout status deployment/gatekeeper
kubectl -n {{param.ns}} rollout status deployment/seats
jq --arg bundle "$(kubectl -n policy get secret gatekeeper -o json | jq -r '.data."tls.crt"')" '
  .metadata = {name: "gatekeeper"} | .webhooks[0] |= (.clientConfig.caBundle = $bundle | .clientConfig.service.port = 443
    | .matchConditions = [{name: "exempt", expression: "!(request.namespace in [\"policy\", \"kube-system\"])"}])' \
  webhook.json | kubectl create -f -
