yq -i '(select(.kind == "DaemonSet") | .apiVersion) = "apps/v1"
  | (select(.kind == "DaemonSet") | .spec.selector.matchExpressions) =
    [{"key": "app", "operator": "In", "values": ["agent"]}]' agents.yaml
yq 'select(.kind == "DaemonSet")' agents.yaml | kubectl create -f -
