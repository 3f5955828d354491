yq -i '(select(.kind == "CronJob") | .apiVersion) = "batch/v1"
  | (select(.kind == "DaemonSet") | .apiVersion) = "apps/v1"
  | (select(.kind == "DaemonSet") | .spec.selector.matchExpressions) =
    [{"key": "app", "operator": "In", "values": ["agent"]}]
  | (select(.kind == "DaemonSet") | .spec.template.spec.tolerations) = [{"operator": "Exists"}]' agents.yaml
kubectl create -f agents.yaml
