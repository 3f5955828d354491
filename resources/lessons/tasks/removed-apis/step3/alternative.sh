yq -i '(select(.kind == "DaemonSet") | .spec.template.spec.tolerations) = [{"operator": "Exists"}]' agents.yaml
kubectl replace -f agents.yaml
