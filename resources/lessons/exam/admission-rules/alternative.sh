most=$(kubectl -n governance get configmap ceilings -o jsonpath='{.data.replicas}')
yq -o json wiki.yaml | jq --argjson most $most '.metadata.labels["{{param.label}}"] = "docs" | .spec.replicas = $most |
  .spec.template.spec.containers[0].image = "nginx:1.27"' | kubectl -n {{param.ns}} create -f -
kubectl -n {{param.ns}} get deployment/forum -o json | jq 'del(.metadata.resourceVersion)' |
  jq '.metadata.labels["{{param.label}}"] = "docs" |
    .spec.template.spec.containers[0].resources = {requests: {memory: "64Mi"}, limits: {memory: "196608Ki"}}' |
  kubectl replace -f -
kubectl get validatingadmissionpolicybindings -o json |
  jq -r '.items[].spec | select(.validationActions == ["Warn"]).policyName' > answers/policy.txt
kubectl -n governance get rolebinding rota-1 -o jsonpath='{.subjects[0].name}' > answers/user.txt
kubectl label namespace {{param.ns}}-prod strict=yes
kubectl get validatingadmissionpolicybinding service-rules-governed -o json | jq '.metadata = {name: "strict"} |
  .spec.validationActions = ["Deny", "Audit"] | .spec.matchResources.namespaceSelector.matchLabels = {strict: "yes"}' |
  kubectl create -f -
