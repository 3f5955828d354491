# Percentages, a named port, and one write for each Deployment.
k='kubectl -n {{param.ns}}'
$k get deployment checkout -o json | jq '.spec |= (.paused = false | .progressDeadlineSeconds = 90
  | .strategy.rollingUpdate = {maxSurge: "0%", maxUnavailable: "\({{param.down}} * 25)%"}
  | .template.spec.containers[0] |= (.ports = [{name: "http", containerPort: 80}]
    | .readinessProbe.httpGet = {path: "/index.html", port: "http"}))' | $k replace -f -
$k patch deployment basket -p 'spec: {paused: false, template: {spec: {containers: [{name: web, image: "nginx:1.26"}]}}}'
