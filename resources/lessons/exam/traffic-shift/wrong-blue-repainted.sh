# Blue only pretends to be green.
k='kubectl -n {{param.ns}}'
$k get deployment search -o yaml |
  yq '.metadata = {"name": "search-canary"} | .spec.replicas = {{param.split.canary}} | del(.status)' |
  sed 's/track: stable/track: canary/; s/nginx:1.26/nginx:1.27/' | $k create -f -
$k scale deployment search --replicas={{param.split.stable}}
$k set selector service search app=search,tier=web
$k patch deployment cart-green --type=json -p '
- {op: replace, path: /spec/template/spec/volumes/0/configMap/name, value: green-page}
- {op: replace, path: /spec/template/spec/containers/0/readinessProbe/httpGet/port, value: 80}'
$k rollout status deployment/cart-green
$k get deployment cart-blue -o yaml | sed 's/blue-page/green-page/' | $k replace -f -
