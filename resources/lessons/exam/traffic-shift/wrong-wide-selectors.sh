# Sends users to the admin pods, and to both colours.
k='kubectl -n {{param.ns}}'
$k get deployment search -o yaml |
  yq '.metadata = {"name": "search-canary"} | .spec.replicas = {{param.split.canary}} | del(.status)' |
  sed 's/track: stable/track: canary/; s/nginx:1.26/nginx:1.27/' | $k create -f -
$k scale deployment search --replicas={{param.split.stable}}
$k set selector service search app=search
$k get deployment cart-green -o yaml | sed 's/green-pages/green-page/; s/port: 81/port: 80/' | $k replace -f -
$k set selector service cart app=cart
