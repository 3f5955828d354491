k='kubectl -n {{param.ns}}'
# Copy the Deployment. The track label keeps the two selectors apart.
$k get deployment search -o yaml |
  yq '.metadata = {"name": "search-canary"} | .spec.replicas = {{param.split.canary}} | del(.status)' |
  sed 's/track: stable/track: canary/; s/nginx:1.26/nginx:1.27/' | $k create -f -
# A Service spreads connections evenly over pods, so the replica counts set the share.
$k scale deployment search --replicas={{param.split.stable}}
# Leave out the track, but keep the tier, or search-admin would match.
$k set selector service search app=search,tier=web
{{#hard}}
# Green must mount the ConfigMap that exists, and be probed on nginx's port.
$k patch deployment cart-green --type=json -p '
- {op: replace, path: /spec/template/spec/volumes/0/configMap/name, value: green-page}
- {op: replace, path: /spec/template/spec/containers/0/readinessProbe/httpGet/port, value: 80}'
{{/hard}}
# Switch only when it is ready.
$k rollout status deployment/cart-green
$k set selector service cart app=cart,slot=green
