# Recreates the Services with their defaults.
k='kubectl -n {{param.ns}}'
$k delete service tickets maps alerts times
for name in tickets maps times; do $k create service clusterip $name --tcp=80:8080; done
$k create service nodeport alerts --tcp=80:8080 --node-port={{param.port}}
$k get deployment routes -o json |
  jq '.spec.template.spec.containers[0].readinessProbe =
    {exec: {command: ["wget", "-qO-", "http://localhost:8080/ready"]}, periodSeconds: 3}' | $k replace -f -
