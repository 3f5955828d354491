# Percentages, a named port, a page of its own for the probe, and one write for each Deployment.
k='kubectl -n {{param.ns}}'
$k create configmap health --from-literal=ready=ok
$k get deployment checkout -o json | jq '.spec |= (.paused = false | .progressDeadlineSeconds = 90
  | .strategy.rollingUpdate = {maxSurge: "0%", maxUnavailable: "\({{param.down}} * 25)%"}
  | .template.spec.volumes = [{name: "health", configMap: {name: "health"}}]
  | .template.spec.containers[0] |= (.ports = [{name: "http", containerPort: 80}]
    | .volumeMounts = [{name: "health", mountPath: "/usr/share/nginx/html/ready", subPath: "ready"}]
    | .readinessProbe.httpGet = {path: "/ready", port: "http"}))' | $k replace -f -
$k patch deployment basket -p 'spec: {paused: false, template: {spec: {containers: [{name: web, image: "nginx:1.26"}]}}}'
