kubectl -n {{param.ns}} apply -f relay.yaml
kubectl -n {{param.ns}} delete endpoints mainframe
yq -o json relay.yaml | jq -s '{apiVersion: "v1", kind: "List", items: map(
  if .kind == "Endpoints" then {apiVersion: "discovery.k8s.io/v1", kind: "EndpointSlice", addressType: "IPv4",
    metadata: {name: "mainframe", labels: {"kubernetes.io/service-name": "mainframe"}},
    endpoints: [{addresses: [.subsets[0].addresses[0].ip], conditions: {ready: true}}], ports: .subsets[0].ports}
  elif .kind == "Deployment" then .spec.template |= (del(.metadata.annotations) |
    .spec.containers[0].securityContext.seccompProfile.type = "RuntimeDefault" |
    .spec.topologySpreadConstraints[0].topologyKey = "topology.kubernetes.io/zone")
  elif .kind == "CronJob" then .spec += {schedule: "15 06 * * *", timeZone: "{{param.zone}}"}
  elif .kind == "Berth" then .apiVersion = "port.example/v1" | .spec = {capacity: .spec.slots}
  else . end)}' | yq -P > next.yaml
mv next.yaml relay.yaml
kubectl -n {{param.ns}} apply -f relay.yaml
echo moorings.port.example > answers/crd.txt
