# Edits the paused Deployment in one step, with percentages and a projected volume.
k() { kubectl -n {{param.ns}} "$@"; }
k create configmap feed-v2 --from-literal=LOG_LEVEL=info --from-literal=CACHE_SECONDS=60 --from-literal=REGION=north
k patch configmap feed-v2 -p '{"data": {"{{param.setting.key}}": "{{param.setting.value}}"}, "immutable": true}'
k create secret generic feed-signing --from-file=/root/signing.key
k get deployment feed -o json | jq '.spec.minReadySeconds = 5
  | .spec.strategy.rollingUpdate =
    {maxSurge: "{{param.pace.surgePercent}}", maxUnavailable: "{{param.pace.unavailablePercent}}"}
  | .spec.template.spec.volumes = [{name: "key", projected: {sources: [
    {secret: {name: "feed-signing", items: [{key: "signing.key", path: "key.pem", mode: 256}]}}]}}]
  | .spec.template.spec.containers[0] += {image: "{{param.target.image}}", envFrom: [],
    env: [{name: "BUILD", value: "{{param.target.build}}"}],
    volumeMounts: [{name: "key", mountPath: "/etc/feed/key.pem", subPath: "key.pem"}]}' | k replace -f -
k set env deployment/feed --from=configmap/feed-v2
k rollout resume deployment/feed
k rollout status deployment/feed
k annotate deployment feed kubernetes.io/change-cause='restore stable build'
