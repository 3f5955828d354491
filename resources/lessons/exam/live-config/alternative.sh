mkdir current
cp timetables/*.txt current
kubectl -n {{param.ns}} create configmap timetables --from-file=current
kubectl -n {{param.ns}} get deployment/signage -o json | jq 'del(.metadata.resourceVersion)' |
  jq '.spec.template.spec |= (.volumes = [
      {name: "a", projected: {sources: [{configMap: {name: "banner", items: [{key: "message", path: "text"}]}}]}},
      {name: "b", configMap: {name: "timetables"}}] |
    .containers[0].volumeMounts = [{name: "a", mountPath: "/srv/banner/"},
      {name: "b", mountPath: "/srv/{{param.directory}}"}] |
    .containers[0].envFrom += [{configMapRef: {name: "display-local", optional: true}}])' |
  kubectl replace -f -
kubectl -n {{param.ns}} delete configmap display
kubectl -n {{param.ns}} create configmap display \
  --from-literal={{param.flag.key}}={{param.flag.value}} --from-literal={{param.flag.other}}={{param.flag.kept}}
kubectl -n {{param.ns}} patch configmap display -p 'immutable: true'
kubectl -n {{param.ns}} rollout restart deployment signage
