kubectl -n {{param.ns}} patch service radio -p 'spec: {selector: {track: stable}}'
kubectl -n {{param.ns}} create service clusterip radio-canary --tcp=80:80
kubectl -n {{param.ns}} set selector service radio-canary app=radio,track=canary
kubectl -n {{param.ns}} get httproute/radio -o json |
  jq 'def to($name): {name: $name, port: 80}; .spec.rules = [
    {matches: [{headers: [{name: "{{param.header.name}}", value: "{{param.header.value}}"}]}],
      backendRefs: [to("radio-canary")]},
    {matches: [{path: {type: "PathPrefix", value: "/billing"}}], backendRefs: [to("radio")]},
    {backendRefs: [to("radio-canary") + {weight: ({{param.share.canary}} / 5)},
      to("radio") + {weight: ({{param.share.stable}} / 5)}]}]' |
  kubectl replace -f -
kubectl -n {{param.ns}} patch httproute podcasts --type=json -p '
- {op: replace, path: /spec/rules/0/backendRefs/1/weight, value: 0}
- {op: replace, path: /spec/rules/1/backendRefs/0/name, value: podcasts}'
